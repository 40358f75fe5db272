import { apiVersion } from '../../model/topology.ts';
import { isRecord, type Fields } from '../../model/utils/is-record.ts';
import { withOneMarkPerDiagram } from './v1/diagram-guesses.ts';
import { withoutEmptyStretchedSubnets } from './v1/empty-subnets.ts';
import { withImageRegistry } from './v1/image-registry.ts';
import { withoutLockedShapes } from './v1/locked-shapes.ts';
import { withRunningStated } from './v1/running.ts';
import { withStorageElements } from './v1/storage-elements.ts';
import { withPrivateCells } from './v1/unused-cells.ts';
import { withNetworkNeedsOnZones } from './v2/network-needs.ts';
import { withImpliedInterfaces, withPlaceholdersOnElements } from './v2/placeholders.ts';

/**
 * A step takes a document that the schema has not checked yet, and leaves values of a wrong type for
 * the schema to name. It keeps the order of keys and reuses unchanged values, because an edit in
 * place changes only the lines that differ.
 */
type Step = (document: Fields) => Fields;

/** The earlier formats, oldest first, each with the steps that convert it to the next one. */
const migrations: readonly (readonly [format: string, steps: readonly Step[]])[] = [
  [
    'quorate/v1',
    [
      withRunningStated,
      withImageRegistry,
      withoutEmptyStretchedSubnets,
      withoutLockedShapes,
      withStorageElements,
      withOneMarkPerDiagram,
      withPrivateCells,
    ],
  ],
  ['quorate/v2', [withNetworkNeedsOnZones, withPlaceholdersOnElements, withImpliedInterfaces]],
];

/** Converts a decoded document of an earlier format to today's. Returns any other value as it is. */
export function migrateDocument<T>(value: T): T | Fields {
  if (!isRecord(value)) return value;
  const first = migrations.findIndex(([format]) => format === value['apiVersion']);
  if (first < 0) return value;
  return migrations
    .slice(first)
    .flatMap(([, steps]) => steps)
    .reduce<Fields>((document, step) => step(document), { ...value, apiVersion });
}
