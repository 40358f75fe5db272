import { expect, it } from 'vitest';
import { knownRolesIn } from '../design/lists/words.ts';
import { addressesIn } from './configs/account/mentions.ts';
import { roleOfName } from './configs/text/role-of-name.ts';
import { roleOfGroup } from './configs/tools/ansible.ts';
import { roleOfLabel } from './mermaid/shapes/roles.ts';

it.each([
  ['control-plane', 'master kmasters control-plane cp ctrl'],
  ['worker', 'workers minion wk wrk'],
  ['load-balancer', 'lb lbs loadbalancer'],
  ['etcd', 'etcd etcds'],
])('reads the words for %s alike everywhere', (role, words) => {
  for (const word of words.split(' ')) {
    const { use } = addressesIn([`${word}: 10.0.0.1`])[0]!;
    const read = [
      knownRolesIn(word)[0],
      roleOfName(`${word}-1`),
      roleOfGroup(word),
      roleOfLabel(word),
      use,
    ];
    expect([word, ...new Set(read)]).toEqual([word, role]);
  }
});
