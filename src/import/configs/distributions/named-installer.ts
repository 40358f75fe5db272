import type { Fault } from '../../../design/model/provenance/faults.ts';
import {
  installers,
  installerOf,
  fallbackHealthCheck,
  type InstallerId,
} from '../../../design/model/control-plane/installer.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type { LoadBalancer } from '../../../design/model/topology.ts';
import type { Evidence } from '../assemble/evidence.ts';
import { formatFileLine, type KnownHost } from '../assemble/known-hosts.ts';
import type { ProxyFact } from '../facts.ts';

const texts = localizedTexts({
  differs: 'this file is for {other}, but {place} is for {installer}. The design uses {installer}.',
});

/**
 * Precedence if the files suggest several installers: the first wins. An RKE2 file can look like a
 * k3s file, and many installers write systemd units that look `manual`.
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
export function installerIn({ clusters, machines }: Evidence): InstallerId | undefined {
  return (
    ranks.find((id) => clusters.some(({ settings }) => settings.installer === id)) ??
    machines.find(({ installer }) => installer)?.installer
  );
}

/** Adds notes on files of another installer. */
export function reportInstallerConflicts(evidence: Evidence, id: InstallerId): void {
  const { name: installer } = installers[id];
  const own = evidence.clusters.find(({ settings }) => settings.installer === id);
  for (const {
    at,
    settings: { installer: named = id },
  } of evidence.clusters) {
    const mayBeSame = named === id || named === 'manual' || (named === 'k3s' && id === 'rke2');
    if (mayBeSame || own === undefined) continue;
    const data = { other: installers[named].name, place: formatFileLine(own.at), installer };
    evidence.addNote(at, texts.differs, data, ['conflict', named]);
  }
}

/**
 * Returns a fault for each extra port of the installer, such as RKE2's 9345, that the load balancer
 * does not forward.
 */
export function unforwardedPorts(
  evidence: Evidence,
  machine: KnownHost,
  { at, openPorts, settings }: ProxyFact,
): Fault<'port-not-forwarded'>[] {
  // No fault on a master, where the installer's own server has the port, or if the load balancer's
  // port is unknown.
  if (evidence.masters.has(machine) || settings.port === undefined) return [];
  return installerOf({ installer: installerIn(evidence) }).ports.flatMap(({ port }) =>
    openPorts?.includes(port) === false
      ? { kind: 'port-not-forwarded' as const, place: formatFileLine(at), about: `tcp/${port}` }
      : [],
  );
}

/**
 * Returns the health check to assume if no config states one. It is chosen so that it causes no
 * false problem.
 */
export function assumedHealthCheck(
  evidence: Evidence,
  software: LoadBalancer['software'] | undefined,
): { readonly healthCheck?: 'tcp' } {
  if (software === 'nginx') return { healthCheck: 'tcp' };
  const apiServerOptions = evidence.clusters.flatMap(
    ({ settings }) => settings.apiServerOptions ?? [],
  );
  return fallbackHealthCheck({ installer: installerIn(evidence), apiServerOptions });
}
