import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryTopology } from '../../../testing/generators/arbitrary-topology.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { topology } from '../../../testing/topology-builder.ts';
import type { z } from '../schema/z.ts';
import { templates } from '../templates/registry.ts';
import { emptyTopology, type Topology } from '../topology.ts';
import { isRecord } from '../utils/is-record.ts';
import { topologyJsonSchema } from './json-schema.ts';
import { unknownKeys } from './unknown-keys.ts';

/** Each object in `value`, with a path without positions, such as `.etcdClusters.members`. */
function objectsIn(value: unknown, path = ''): [string, Record<string, unknown>][] {
  if (Array.isArray(value)) return value.flatMap((item) => objectsIn(item, path));
  if (!isRecord(value)) return [];
  const inner = Object.entries(value).flatMap(([key, each]) => objectsIn(each, `${path}.${key}`));
  return [[path, value], ...inner];
}

const freeFormPath = /^\.layout$|\.featureGates$|\.kubeadm\b/;

it('names a misspelt key at any path, and no other key', async () => {
  const reached = countCases(20);
  const designs = fc.oneof(
    arbitraryTopology(),
    fc.constantFrom(...templates).map((each) => each.build()),
  );
  await fc.assert(
    fc.property(designs, fc.nat(), (generated, choice) => {
      const design = JSON.parse(JSON.stringify(generated)) as Topology;
      const before = unknownKeys(design);
      // One object for each path, so that the many hosts do not crowd out the one firewall.
      for (const [path, object] of new Map(objectsIn(design))) {
        const keys = Object.keys(object);
        const key = keys[choice % keys.length] ?? 'key';
        const misspelt = `${key}Typo`;
        object[misspelt] = object[key] ?? true;
        const added = unknownKeys({ ...design }).filter((each) => !before.includes(each));
        delete object[misspelt];
        reached(path);
        const expected = freeFormPath.test(path) ? [] : [misspelt];
        expect([path, added.map((each) => each.split('.').at(-1))]).toEqual([path, expected]);
      }
    }),
  );
});

type JsonSchema = z.core.JSONSchema.BaseSchema;

/** For each object with fixed keys in `schema`, a value that has the key `typo` only there. */
function valuesWithTypo(schema: unknown): unknown[] {
  if (!isRecord(schema)) return [];
  const {
    oneOf,
    anyOf,
    allOf,
    items,
    additionalProperties,
    properties = {},
  } = schema as JsonSchema;
  const fields = Object.entries(properties as Record<string, JsonSchema>);
  const kind = Object.fromEntries(fields.map(([key, field]) => [key, field.const]));
  return [
    ...[oneOf, anyOf, allOf].flat().flatMap(valuesWithTypo),
    ...[items].flat().flatMap((item) => valuesWithTypo(item).map((value) => [value])),
    ...valuesWithTypo(additionalProperties).map((value) => ({ any: value })),
    ...(fields.length > 0 ? [{ ...kind, typo: true }] : []),
    ...fields.flatMap(([key, field]) =>
      valuesWithTypo(field).map((value) => ({ ...kind, [key]: value })),
    ),
  ];
}

it('looks into every object of the schema, also those that no generator makes', () => {
  const values = valuesWithTypo(topologyJsonSchema()) as Topology[];
  expect(values.length).toBeGreaterThan(40);
  const missed = values.filter((value) => !/^[^,]*typo$/.test(unknownKeys(value).join()));
  expect(missed).toEqual([]);
});

it('leaves free-form maps and the keys of other programs alone', () => {
  const design = emptyTopology('free');
  Object.assign(design.cluster, {
    featureGates: { AnyGate: true },
    kubeadm: { ClusterConfiguration: { dns: { disabled: true } } },
    apiServerOptions: [{ name: 'v', value: '2', 'x-why': { ticket: 7 } }],
  });
  design.views = { presentation: { slides: ['intact'] } };
  expect(unknownKeys({ ...design, $schema: 'a.json', layout: { any: { x: 0, y: 0 } } })).toEqual(
    [],
  );
});

it('begins the path with the name of the element', () => {
  const design = topology().stacked(3).build();
  const [etcd] = design.etcdClusters;
  Object.assign(etcd!.members[2]!, { Learner: true });
  expect(unknownKeys({ ...design })).toEqual([`${etcd!.name}.members[2].Learner`]);
});
