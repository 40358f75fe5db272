import type { Fault } from '../../../design/model/faults.ts';
import {
  installers,
  installerOf,
  workingCheck,
  type InstallerId,
} from '../../../design/model/installer.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type { LoadBalancer } from '../../../design/model/topology.ts';
import type { Evidence } from '../assemble/evidence.ts';
import { placeText, type KnownHost } from '../assemble/known-hosts.ts';
import type { ProxyFact } from '../facts.ts';

const texts = localizedTexts({
  differs: 'this file is of {other}, but {place} of {installer}. The design uses {installer}.',
});

/**
 * If files name several installers, the earlier of these counts. A file of RKE2 can look like one of
 * k3s, and many installers write units that look like the work of a person.
 */
const ranks: readonly InstallerId[] = [
  'rke2',
  'k3s',
  'talos',
  'k0s',
  'kubeasz',
  'kubekey',
  'kubespray',
  'other',
  'kubeadm',
  'manual',
];

/** The installer that the files name. Undefined if they name none. */
export function installerIn({ clusters }: Evidence): InstallerId | undefined {
  return ranks.find((id) => clusters.some(({ settings }) => settings.installer === id));
}

/** Adds notes on files of another installer. */
export function noteInstaller(evidence: Evidence, id: InstallerId): void {
  const { name: installer } = installers[id];
  const own = evidence.clusters.find(({ settings }) => settings.installer === id);
  for (const {
    at,
    settings: { installer: named = id },
  } of evidence.clusters) {
    const mayBeSame = named === id || named === 'manual' || (named === 'k3s' && id === 'rke2');
    if (mayBeSame || own === undefined) continue;
    const data = { other: installers[named].name, place: placeText(own.at), installer };
    evidence.note(at, texts.differs, data, ['conflict', named]);
  }
}

/** The installer's further ports that a load balancer lacks. */
export function unforwardedPorts(
  evidence: Evidence,
  machine: KnownHost,
  { at, openPorts, settings }: ProxyFact,
): Fault<'port-not-forwarded'>[] {
  // On a master, the installer's own program has the port. An unknown port may be the right one.
  if (evidence.masters.has(machine) || settings.port === undefined) return [];
  return installerOf({ installer: installerIn(evidence) }).ports.flatMap(({ port }) =>
    openPorts?.includes(port) === false
      ? { kind: 'port-not-forwarded' as const, place: placeText(at), about: `tcp/${port}` }
      : [],
  );
}

/** The health check of a load balancer whose config does not show it: one that is no problem. */
export function assumedCheck(
  evidence: Evidence,
  software: LoadBalancer['software'] | undefined,
): { readonly healthCheck?: 'tcp' } {
  if (software === 'nginx') return { healthCheck: 'tcp' };
  const apiServerOptions = evidence.clusters.flatMap(
    ({ settings }) => settings.apiServerOptions ?? [],
  );
  return workingCheck({ installer: installerIn(evidence), apiServerOptions });
}
