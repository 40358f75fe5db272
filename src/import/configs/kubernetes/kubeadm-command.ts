import type { ConfigReader, Fact } from '../facts.ts';
import { toHostReference, readAddressPort } from '../text/address-port.ts';
import { flagsOf } from '../text/command-words.ts';
import { commandsIn } from '../text/commands-in.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { hasPlaceholder, isAddressPlaceholder } from '../text/placeholder.ts';
import { readKubernetesVersion, subnetsOf } from './kubernetes-values.ts';

function readKubeadmInitCommands(text: string, file: string): Fact[] {
  return commandsIn(text, /\bkubeadm +init +(?:\\\s+)?--/).flatMap((words): Fact[] => {
    const flags = flagsOf(words).filter(({ value }) => !hasPlaceholder(value));
    const flagValue = (name: string): string | undefined =>
      flags.find((flag) => flag.name === name)?.value;
    const at = { file, line: words[0]?.line ?? 1 };
    const { host, port } = readAddressPort(flagValue('control-plane-endpoint') ?? '');
    const settings = omitUndefined({
      endpoint: host === '' || isAddressPlaceholder(host) ? undefined : host,
      kubernetesVersion: readKubernetesVersion(flagValue('kubernetes-version')),
      podSubnets: subnetsOf(flagValue('pod-network-cidr')),
      serviceSubnets: subnetsOf(flagValue('service-cidr')),
    });
    if (Object.keys(settings).length === 0) return [];
    const { addresses } = toHostReference(
      readAddressPort(flagValue('apiserver-advertise-address') ?? '').host,
    );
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
  canRead: (text, file) => readKubeadmInitCommands(text, file).length > 0,
  read: (text, file) => ({ ok: true, facts: readKubeadmInitCommands(text, file), notes: [] }),
};
