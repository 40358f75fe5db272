import type { ConfigReader, Fact } from '../facts.ts';
import { clueOf, readAddressPort } from '../text/address-port.ts';
import { flagsOf } from '../text/command-words.ts';
import { commandsIn } from '../text/commands-in.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { hasPlaceholder, isAddressPlaceholder } from '../text/placeholder.ts';
import { readKubernetesVersion, subnetsOf } from './kubernetes-values.ts';

function factsIn(text: string, file: string): Fact[] {
  return commandsIn(text, /\bkubeadm +init +(?:\\\s+)?--/).flatMap((words): Fact[] => {
    const flags = flagsOf(words).filter(({ value }) => !hasPlaceholder(value));
    const value = (name: string): string | undefined =>
      flags.find((flag) => flag.name === name)?.value;
    const at = { file, line: words[0]?.line ?? 1 };
    const { host, port } = readAddressPort(value('control-plane-endpoint') ?? '');
    const settings = omitUndefined({
      endpoint: host === '' || isAddressPlaceholder(host) ? undefined : host,
      kubernetesVersion: readKubernetesVersion(value('kubernetes-version')),
      podSubnets: subnetsOf(value('pod-network-cidr')),
      serviceSubnets: subnetsOf(value('service-cidr')),
    });
    if (Object.keys(settings).length === 0) return [];
    const { addresses } = clueOf(readAddressPort(value('apiserver-advertise-address') ?? '').host);
    const machine = { names: [], addresses };
    return [
      { kind: 'cluster', at, settings, ...omitUndefined({ endpointPort: port }) },
      ...(addresses.length === 0
        ? []
        : [{ kind: 'machine', at, machine, roles: ['control-plane'], isOnlyOwn: true } as const]),
    ];
  });
}

/** `kubeadm init` with flags instead of a config file, in a script or a guide. */
export const kubeadmCommandReader: ConfigReader = {
  id: 'kubeadm-init',
  name: 'kubeadm',
  canRead: (text, file) => factsIn(text, file).length > 0,
  read: (text, file) => ({ ok: true, facts: factsIn(text, file), notes: [] }),
};
