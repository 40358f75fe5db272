import { groupBy } from '../../../design/model/group-by.ts';
import { installerOf } from '../../../design/model/installer.ts';
import type { Evidence } from '../assemble/evidence.ts';
import { installerIn } from './named-installer.ts';

const { networks } = installerOf({ installer: 'k3s' });

/** Source: docs.k3s.io/cli/server, “Critical Configuration Values”. */
export const sharedK3sDefaults = {
  'cluster-cidr': networks?.pods,
  'service-cidr': networks?.services,
  'cluster-domain': 'cluster.local',
  'flannel-backend': 'vxlan',
  'secrets-encryption': 'false',
  'disable-cloud-controller': 'false',
  'disable-helm-controller': 'false',
  'disable-network-policy': 'false',
};

/** A server with another value cannot join. That is no certain fault, because a flag can outrank its file. */
export function noteUnequalOptions(evidence: Evidence): void {
  if (installerIn(evidence) !== 'k3s') return;
  const servers = groupBy(
    evidence.machines.filter(
      ({ sharedOptions, machine, isPattern }) =>
        sharedOptions && !isPattern && evidence.masters.has(evidence.machineOf(machine)),
    ),
    ({ machine }) => evidence.machineOf(machine),
  );
  for (const [key, usual] of Object.entries(sharedK3sDefaults)) {
    const stating = Array.from(servers.values(), (facts) =>
      facts.findLast(({ sharedOptions = {} }) => key in sharedOptions),
    );
    const values = new Set(stating.map((fact) => fact?.sharedOptions?.[key] ?? usual));
    // A variable without a value can be any of them.
    values.delete('');
    const at = stating.findLast(Boolean)?.at;
    if (at && values.size > 1) evidence.leaveOut(at, 'unequal', key);
  }
}
