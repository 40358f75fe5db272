import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  pasteHostList,
  designFromPastedHosts,
  hostsAsLines,
} from '../../testing/edits/pasted-rows.ts';
import { templateById } from '../model/templates/registry.ts';

const before = pasteHostList(
  templateById('stacked-3-zones')!.build(),
  'name,ip\nmaster-1,10.9.0.99',
);
const kinds = { c: 'control-plane', m: 'control-plane', l: 'load-balancer', w: 'worker' };

it('keeps roles, locations and real hosts, in any order of the rows', async () => {
  const lists = fc.shuffledSubarray(['cp02', 'master-2', 'lb01', 'lb02', 'lb03', 'wk01']);
  await fc.assert(
    fc.property(lists, fc.boolean(), (more, isReplacing) => {
      const names = ['cp01', ...more];
      const text = `name,ip\n${names.map((name, at) => `${name},10.9.0.${at + 1}`).join('\n')}`;
      const after = isReplacing ? designFromPastedHosts(text, before) : pasteHostList(before, text);
      for (const name of names)
        expect(hostsAsLines(after).find((line) => line.startsWith(name))).toContain(
          kinds[name[0] as 'c'],
        );
      expect(after.failureDomains).toEqual(before.failureDomains);
      const successorOf = (name: string) =>
        after.hosts.find(({ id }) => id === before.hosts.find((each) => each.name === name)!.id);
      expect(successorOf('master-1')?.name).toBe(isReplacing ? undefined : 'master-1');
      expect(successorOf('master-2')).toMatchObject({
        name: names.includes('master-2') ? 'master-2' : 'cp01',
        failureDomain: 'zone-b',
      });
    }),
    { numRuns: 20 },
  );
});
