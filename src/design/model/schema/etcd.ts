import { z } from './z.ts';
import { id, list, name, programOptions, shortText, integerBetween } from './primitives.ts';

export const etcdClusterSchema = z.looseObject({
  id,
  name,
  /** `stacked`: each master uses only the member on its own host, as kubeadm sets it up. */
  placement: z.enum(['stacked', 'external']),
  /** etcd version of an external cluster. kubeadm chooses the version of a stacked one. */
  version: z._default(shortText, '3.6.14'),
  /** Version that an existing cluster runs now, if it is to be upgraded to `version`. */
  runningVersion: z.optional(shortText),
  /** The etcd members, by component id. A learner does not vote. */
  members: list(z.looseObject({ component: id, learner: z._default(z.boolean(), false) })),
  /** Milliseconds. */
  heartbeatInterval: z._default(z.int(), 100),
  /** Milliseconds. */
  electionTimeout: z._default(z.int(), 1000),
  /** Quota of the database in bytes. 0 means etcd's default. */
  quotaBackendBytes: z._default(z.int(), 8_589_934_592),
  /** Other etcd flags. */
  options: programOptions,
  /** Where snapshots are copied to, outside the members: a host, a bucket or a share. */
  backupTarget: z.optional(shortText),
  /** Lifetime of an external cluster's certificates in days. 365 if absent. */
  certificateDays: z.optional(integerBetween(1, 36_500)),
  /** Whether the certificates are renewed automatically before they expire. */
  certificateRenewal: z.optional(z.boolean()),
});
