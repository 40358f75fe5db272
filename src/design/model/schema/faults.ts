import { z } from './z.ts';
import { limits, shortText } from './primitives.ts';

/*
 * Faults in the files of a running cluster that no other property can express. An import finds
 * them. The files that Quorate writes do not have them. `model/faults.ts` has their texts.
 */

export const loadBalancerFaults = [
  'masters-down',
  'check-without-host',
  'tls-twice',
  'proxy-protocol',
  'not-on-vip',
  'masters-unchecked',
  // Only in stored designs. An import now stores the port on the endpoint.
  'other-port',
  'open-statistics',
  'nat-between-masters',
  'port-not-forwarded',
] as const;

export const vipFaults = [
  'vrrp-differs',
  'check-unknown',
  'check-on-unused-port',
  'check-without-processes',
  'check-fails-on-backup',
  'stopped-on-backup',
  'check-always-fails',
  'check-endless',
  'instance-twice',
  'not-in-certificate',
  'started-by-api',
] as const;

export const kubeVipFaults = [
  'not-in-certificate',
  'shared-ipvs',
  'unused-by-nodes',
  'lease-through-vip',
] as const;

/** What the files show about the state of a host, or of one of its programs. */
export const hostFaults = [
  'not-a-node',
  'deleted-node',
  'not-ready',
  'listed-off',
  'host-down',
  'program-stopped',
  'program-missing',
  'member-unstarted',
  'member-unhealthy',
  'etcd-alarm',
] as const;

/** `place`: the file and line. `about`: the setting or script that is wrong. */
export const faults = <const Kind extends string>(kinds: readonly Kind[]) =>
  z.optional(
    z
      .array(z.looseObject({ kind: z.enum(kinds), place: shortText, about: z.optional(shortText) }))
      .check(z.maxLength(limits.listEntries)),
  );
