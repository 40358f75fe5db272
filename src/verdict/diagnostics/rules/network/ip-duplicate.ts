import { duplicateAddress } from '../../../conditions/masters.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Reports each host with the same address as an earlier one. No fix, because either host may be
 * right.
 */
export const rule = defineRule({
  ...duplicateAddress,
  severity: 'error',
  title: 'Duplicate IP address',
  says: {
    duplicate:
      'Hosts “{first}” and “{host}” both have the address {address}, so traffic can reach the wrong one.',
    balancer:
      'Load balancer “{first}” and host “{host}” both have the address {address}, so traffic can reach the wrong one.',
  },
  why: 'If two hosts have the same address, either one may respond, and the generated files can point to the wrong one.',
  remedy: 'Give each host its own address.',
  field: 'addresses',
  brief: { en: '{first} and {host} have the same address' },
  references: ['RFC 5227, IPv4 Address Conflict Detection', references.kubeadmCreate],
  fix: null,
});
