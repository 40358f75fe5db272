import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { twoRoomsAndOffice } from '../../../testing/designs/two-rooms.ts';
import { domainsOfKind } from '../../graph/domains.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import type { Topology } from '../../model/topology.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { copySelectedElements } from '../parts/copy-part.ts';
import { planDuplicate, planPaste } from '../parts/plan-paste.ts';

function edited(design: Topology, command: Command): Topology {
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology;
}
const arraysOf = (design: Topology) => domainsOfKind(indexTopology(design), 'storage');
const arrayOf = (design: Topology, at: number) =>
  arraysOf(design).find(({ id }) => id === design.hosts.at(at)?.storage);
const design = twoRoomsAndOffice([0, 1], { parent: 'a', redundant: true });
const [first = '', second = ''] = design.hosts.map(({ id }) => id);

it('finds a storage by its name, adds a new one, and removes one that no host uses', () => {
  expect(edited(design, { type: 'set-storage', hosts: [first], name: ' SAN ' })).toBe(design);
  const split = edited(design, { type: 'set-storage', hosts: [first], name: 'nas' });
  expect(arraysOf(split).map(({ name }) => name)).toEqual(['san', 'nas']);
  const local = edited(split, { type: 'set-storage', hosts: [second] });
  expect(arraysOf(local)).toEqual([{ id: 'storage-nas', kind: 'storage', name: 'nas' }]);
  expect(arraysOf(edited(local, { type: 'remove', ids: [first] }))).toEqual([]);
});

it('refuses the name of another storage, and a line that ends in its own zone', () => {
  const two = edited(design, { type: 'set-storage', hosts: [first], name: 'nas' });
  expect(applyCommand(two, { type: 'rename', id: 'san', name: 'NAS' }).ok).toBe(false);
  const patch = { through: 'a' };
  expect(
    applyCommand(two, { type: 'update-element', collection: 'failureDomains', id: 'a', patch }).ok,
  ).toBe(false);
});

it('gives a new host the only storage of its zone', () => {
  const storageIn = (failureDomain: string) =>
    arrayOf(edited(design, { type: 'add-host', failureDomain }), -1)?.id;
  expect(['a', 'office'].map(storageIn)).toEqual(['san', undefined]);
});

it('does not put a pasted host on another array that has the same id', () => {
  const other = twoRoomsAndOffice([0], { name: 'netapp' });
  const part = copySelectedElements(indexTopology(design), [first]);
  const pasted = edited(other, planPaste(indexTopology(other), part, { domain: 'b' }));
  expect(arrayOf(pasted, -1)).toEqual({
    id: 'storage-san',
    kind: 'storage',
    name: 'san',
    redundant: true,
  });
});

it('gives a duplicated zone an array of its own', () => {
  const copy = edited(design, planDuplicate(indexTopology(design), ['a'])!);
  const [, added] = arraysOf(copy);
  expect(added?.parent).toBe(domainsOfKind(indexTopology(copy), 'zone').at(-1)?.id);
  expect(copy.hosts.filter(({ storage }) => storage === added?.id)).toHaveLength(1);
});

it('keeps the array of each host, and its zone, when anything is cut and pasted', async () => {
  const factsOf = (topology: Topology) =>
    topology.hosts
      .map(({ name }, at) => {
        const { name: array, redundant, parent = '' } = arrayOf(topology, at) ?? {};
        return [name, array, redundant, indexTopology(topology).domains.get(parent)?.name].join();
      })
      .toSorted();
  const ids = ['a', 'b', 'office', ...design.hosts.map(({ id }) => id)];
  await fc.assert(
    fc.property(fc.subarray(ids, { minLength: 1 }), (selection) => {
      const part = copySelectedElements(indexTopology(design), selection);
      const rest = edited(design, { type: 'remove', ids: selection, contents: true });
      expect(factsOf(edited(rest, planPaste(indexTopology(rest), part, {}, design)))).toEqual(
        factsOf(design),
      );
    }),
  );
});
