import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { groupBy } from '../../../design/model/group-by.ts';
import { installerOf } from '../../../design/model/installer.ts';
import type { Evidence } from '../assemble/evidence.ts';
import { installerIn } from './named-installer.ts';

const { networks } = installerOf({ installer: 'k3s' });

/** Source: docs.rke2.io/reference/server_config, “Critical Configuration Values”. */
const rke2Defaults = {
  // Without one, the first server generates it.
  token: '',
  'cluster-cidr': networks?.pods,
  'service-cidr': networks?.services,
  'cluster-domain': 'cluster.local',
  'disable-cloud-controller': 'false',
};

/** Source: docs.k3s.io/cli/server, “Critical Configuration Values”. */
const k3sDefaults = {
  ...rke2Defaults,
  'flannel-backend': 'vxlan',
  'secrets-encryption': 'false',
  'disable-helm-controller': 'false',
  'disable-network-policy': 'false',
};

export function sharedOptionsOf(
  keys: readonly string[],
  valueOf: (key: string) => string,
): Record<string, string> {
  return Object.fromEntries(
    keys
      .filter((key) => Object.hasOwn(k3sDefaults, key))
      .map((key) => [key, key === 'token' ? digestOf(valueOf(key)) : valueOf(key)]),
  );
}

/** No fact holds a secret. A token has a long and a short form, and collect.sh writes “removed”. */
function digestOf(token: string): string {
  const secret = token.replace(/^K10[^:]*::[^:]*:/, '');
  return secret === '' || secret === 'removed' ? '' : bytesToHex(sha256(utf8ToBytes(secret)));
}

/** A server with another value cannot join. That is no certain fault, because a flag can outrank its file. */
export function noteUnequalOptions(evidence: Evidence): void {
  const installer = installerIn(evidence);
  if (installer !== 'k3s' && installer !== 'rke2') return;
  const servers = groupBy(
    evidence.machines.filter(
      ({ sharedOptions, machine, isPattern }) =>
        sharedOptions && !isPattern && evidence.masters.has(evidence.machineOf(machine)),
    ),
    ({ machine }) => evidence.machineOf(machine),
  );
  for (const [key, usual] of Object.entries(installer === 'k3s' ? k3sDefaults : rke2Defaults)) {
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
