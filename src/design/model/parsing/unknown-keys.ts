import { unwrapSchema } from '../schema/unwrap-schema.ts';
import type { z } from '../schema/z.ts';
import { elementCollections, topologySchema, type Topology } from '../topology.ts';
import { memoizeWeak } from '../utils/memoize.ts';
import { pathText } from './parse-topology.ts';

type Path = readonly (string | number)[];

/** Whether a key belongs to another tool: `x-…` extensions, or `$schema` for editors. */
const isExtensionKey = (key: string): boolean => key.startsWith('x-') || key.startsWith('$');

/**
 * The paths of the keys that the file keeps, but that have no effect, such as the misspelt
 * `cluster.encryptSecret` or `etcd.members[2].Learner`.
 */
export const unknownKeys = memoizeWeak((topology: Topology): string[] => {
  const found: string[] = [];
  const visit = (value: unknown, schema: z.core.$ZodType | undefined, path: Path): void => {
    if (typeof value !== 'object' || value === null) return;
    const known = unwrapSchema(schema, value);
    if (known?.type === 'array' && Array.isArray(value)) {
      value.forEach((item, at) => visit(item, known.element, [...path, at]));
    } else if (known?.type === 'record') {
      for (const [key, each] of Object.entries(value)) visit(each, known.valueType, [...path, key]);
    } else if (known?.type === 'object') {
      const { shape } = known;
      for (const [key, each] of Object.entries(value)) {
        if (!Object.hasOwn(shape, key)) {
          if (each !== undefined && !isExtensionKey(key) && !isFreeForm(shape))
            found.push(pathText(withElementName(topology, [...path, key])));
        } else if (typeof each === 'object') visit(each, shape[key], [...path, key]);
      }
    }
  };
  visit(topology, topologySchema, []);
  return found;
});

/** Whether an object takes any key, because the schema names none, as for imported kubeadm fields. */
const isFreeForm = (shape: object): boolean => Object.keys(shape).length === 0;

/** Replaces `hosts[2]` with the name of that element, which users find faster than a position. */
function withElementName(topology: Topology, path: Path): Path {
  const [list, at, ...rest] = path;
  const collection = elementCollections.find((each) => each === list);
  const element = collection && topology[collection][Number(at)];
  if (element === undefined) return path;
  return [typeof element['name'] === 'string' ? element['name'] : element.id, ...rest];
}
