import { expect, it } from 'vitest';
import { withStorageElements } from './storage-elements.ts';

const migrated = (...hosts: object[]) =>
  withStorageElements({
    hosts: hosts.map((host, at) => ({ id: `h${at}`, ...host })),
    components: [
      { host: 'h0', kind: 'etcd' },
      { host: 'h1', kind: 'etcd' },
      { host: 'h2', kind: 'worker' },
    ],
  });

it('makes one storage of all spellings of a name', () => {
  expect(
    migrated({ storage: ' SAN 1' }, { storage: 'san-1' }, { storage: '', redundantStorage: true }),
  ).toEqual({
    components: expect.any(Array),
    failureDomains: [{ id: 'storage-san1', kind: 'storage', name: 'SAN 1' }],
    hosts: [
      { id: 'h0', storage: 'storage-san1' },
      { id: 'h1', storage: 'storage-san1' },
      { id: 'h2' },
    ],
  });
});

it.each([
  [[true, true, undefined], { redundant: true, mirrored: true }],
  [[true, undefined, true], {}],
  [[true, false, true], { redundant: false }],
])('combines the redundancy %j of two members and a worker', (stated, facts) => {
  const { failureDomains } = migrated(
    ...stated.map((redundantStorage) => ({ storage: 'san', redundantStorage })),
  );
  expect(failureDomains).toEqual([{ id: 'storage-san', kind: 'storage', name: 'san', ...facts }]);
});

it('gives an array an id that is free, and that does not depend on the order of the hosts', () => {
  const idsOf = (...hosts: object[]) =>
    (migrated(...hosts)['hosts'] as { storage: string }[]).map(({ storage }) => storage);
  const hosts = [{ storage: '存储甲' }, { storage: '存储乙' }];
  expect(idsOf(...hosts)).toEqual(idsOf(...hosts.toReversed()).toReversed());
  expect(idsOf({ id: 'storage-san', storage: 'san' })).toEqual(['storage-san-1']);
});

it.each([
  { hosts: 1 },
  { hosts: [null, { storage: 5 }] },
  { hosts: [{ storage: 'a' }], failureDomains: 1 },
])('leaves %j for the schema to reject', (document) =>
  expect(withStorageElements(document)).toBe(document),
);
