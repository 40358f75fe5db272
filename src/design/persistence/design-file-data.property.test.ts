import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { emptyTopology } from '../model/topology.ts';
import { designFileData, designJsonText } from './design-file-data.ts';
import { parseStoredDesign } from './own-text.ts';
import { writeDocument } from './write-document.ts';

/** The values that are not empty, each with its path. */
function filledValues(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null)
    return value === '' ? [] : [`${path}=${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, item]) => filledValues(item, `${path}.${key}`));
}

it('reads as the same design as the canonical text, and omits no value that is not empty', async () => {
  await fc.assert(
    fc.property(arbitraryTopology(), (design) => {
      const canonical = writeDocument(design);
      const read = parseStoredDesign(designJsonText(design));
      expect(read).toBeDefined();
      expect(read).toEqual(parseStoredDesign(canonical));
      expect(filledValues(designFileData(design))).toEqual(filledValues(JSON.parse(canonical)));
    }),
  );
});

it('omits an empty key only if its default is empty too', () => {
  const empty = emptyTopology('shop');
  const hosts = [{ id: 'h', name: 'h', addresses: [], interface: '' }];
  const data = designFileData({ ...empty, cluster: { ...empty.cluster, podSubnets: [] }, hosts });
  expect(Object.keys(data as object)).toEqual([
    'apiVersion',
    'kind',
    'metadata',
    'cluster',
    'hosts',
    'checks',
  ]);
  expect(data).toHaveProperty('cluster.podSubnets', []);
  expect(data).toHaveProperty('hosts', [{ id: 'h', name: 'h', interface: '' }]);
});
