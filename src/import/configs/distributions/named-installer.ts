import { installers, type InstallerId } from '../../../design/model/installer.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { isOnNode, type Evidence } from '../assemble/evidence.ts';
import { placeText } from '../assemble/known-hosts.ts';

const texts = localizedTexts({
  differs: 'this file is of {other}, but {place} of {installer}. The design uses {installer}.',
  unforwarded:
    'the load balancer does not listen on {ports}. {installer} needs that too, or no node can join through it.',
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

/** Adds notes on files of another installer, and on load balancers that lack a further port. */
export function noteInstaller(evidence: Evidence, id: InstallerId): void {
  const { name: installer, ports } = installers[id];
  const own = evidence.clusters.find(({ settings }) => settings.installer === id);
  for (const {
    at,
    settings: { installer: named = id },
  } of evidence.clusters) {
    const mayBeSame = named === id || named === 'manual' || (named === 'k3s' && id === 'rke2');
    if (mayBeSame || own === undefined) continue;
    evidence.note(at, texts.differs, {
      other: installers[named].name,
      place: placeText(own.at),
      installer,
    });
  }
  for (const proxy of evidence.proxies) {
    const machine = evidence.machineOfProxy(proxy);
    // On a master, the installer's own program has the port.
    if (isOnNode(proxy) || (machine !== undefined && evidence.masters.has(machine))) continue;
    const missing = ports.filter(({ port }) => proxy.openPorts?.includes(port) === false);
    if (missing.length === 0) continue;
    evidence.note(proxy.at, texts.unforwarded, {
      installer,
      ports: missing.map(({ port }) => `tcp/${port}`),
    });
  }
}
