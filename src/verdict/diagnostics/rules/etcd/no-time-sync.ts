import { ruleOnEtcdHost } from '../../support/rule-on.ts';

/** Reports a host only if `timeSync` is explicitly false. */
export const rule = ruleOnEtcdHost({
  id: 'etcd/no-time-sync',
  severity: 'warning',
  title: 'No clock sync on an etcd host',
  says: {
    drifts:
      '“{host}” runs etcd but does not synchronise its clock. Certificates, leases and logs all depend on accurate time.',
  },
  why: 'Clock drift makes certificates look expired or not yet valid, and makes it impossible to put logs from different members in order.',
  remedy: 'Run an NTP client, such as chrony, on every etcd host.',
  field: 'timeSync',
  references: ['Certificates and logs use the clock of the host'],
  wrong: ({ host, member }) => host.timeSync === false && { on: [host, member] },
  // No fix, because the exported files do not set up an NTP client.
  fix: null,
});
