import {
  nodeFamilyOf,
  firstServiceFamily,
  mastersOfOtherFamily,
  serviceFamilyMismatch,
} from '../../../conditions/masters.ts';
import { ipFamily, parseCidr } from '../../../../design/model/network/ip.ts';
import { hostsOf } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Compares the first service subnet with each master's first address, which kube-apiserver
 * advertises.
 */
export const rule = defineRule({
  ...serviceFamilyMismatch,
  severity: 'error',
  title: 'First service network has the wrong IP family',
  says: {
    differs:
      'The first service network is {family}, but the first address on {hosts} is not, so kube-apiserver will not start there.',
  },
  why: 'The “kubernetes” Service gets its address from the first service network. kube-apiserver exits if its own advertised address is in a different IP family.',
  remedy:
    'Reorder the service networks so that the masters’ IP family comes first, or reorder each master’s addresses to match the first service network.',
  references: [
    references.dualStack,
    'kubernetes/kubernetes, cmd/kube-apiserver/app/options/validation.go: "service IP family … must match public address family"',
  ],
  fix: (index) => {
    const { serviceSubnets } = index.topology.cluster;
    const masters = hostsOf(index, index.controlPlanes);
    const first = serviceSubnets.find((cidr) =>
      masters.every((host) => nodeFamilyOf(host) === parseCidr(cidr)?.family),
    );
    if (first !== undefined) {
      const others = serviceSubnets.filter((cidr) => cidr !== first);
      return {
        suggestion: 'List {network} first',
        data: { network: first },
        cluster: { serviceSubnets: [first, ...others] },
      };
    }
    const family = firstServiceFamily(index);
    return {
      suggestion: 'List the {family} address of these masters first',
      data: { family: family ?? '' },
      edit: (draft) => {
        for (const { id, addresses, placeholders } of mastersOfOtherFamily(index, family)) {
          const own = addresses.find((address) => ipFamily(address) === family);
          if (own === undefined) return draft.refuse();
          const others = addresses.filter((address) => address !== own);
          // The order changes, and no placeholder is confirmed.
          draft.patch('hosts', id, { addresses: [own, ...others], placeholders });
        }
      },
    };
  },
});
