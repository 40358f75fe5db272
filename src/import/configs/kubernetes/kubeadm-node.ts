import { flattenKubeadmFields } from '../../../design/model/control-plane/kubeadm-fields.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { toHostReference, isLoopback, readAddressPort } from '../text/address-port.ts';
import type { HostReference } from '../facts.ts';
import type { KubeadmContext } from './kubeadm-context.ts';
import { passThroughKubeadmFields } from './pass-through-kubeadm-fields.ts';
import { extraArgs, readPort } from './kubernetes-values.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import type { ConfigValue } from '../text/yaml-file.ts';

const texts = localizedTexts({
  noHost:
    'this document does not specify its host, so {fields} was not imported. Put the file in a directory named after the host.',
  example: 'the address 1.2.3.4 is kubeadm’s placeholder. Enter the host’s real address.',
});

/** The placeholder address in the output of `kubeadm config print init-defaults`. */
const exampleAddress = '1.2.3.4';

/**
 * InitConfiguration, JoinConfiguration, or the corresponding part of an old MasterConfiguration.
 */
export function readInitOrJoinConfig(document: ConfigValue, context: KubeadmContext): void {
  const { file, facts, notes } = context;
  const isJoin = document.at('kind')?.text() === 'JoinConfiguration';
  const isMaster = !isJoin || document.at('controlPlane') !== undefined;
  const api =
    document.at('controlPlane', 'localAPIEndpoint') ??
    document.at('localAPIEndpoint') ??
    document.at('api');
  const address = api?.at('advertiseAddress');
  const isExample = address?.text() === exampleAddress;
  if (address !== undefined && isExample) notes.add(address.line, texts.example);
  const registration = document.at('nodeRegistration');
  const nodeIps = extraArgs(registration?.at('kubeletExtraArgs'))
    .filter(({ name }) => name === 'node-ip')
    .flatMap(({ value }) => value.split(','));
  const machine = hostReferenceOf(
    [...(isExample ? [] : [address?.text() ?? '']), ...nodeIps],
    (registration?.at('name') ?? document.at('nodeName'))?.text(),
    file,
  );
  // An empty list of taints means that the master also runs ordinary workloads.
  const isWorker = !isMaster || registration?.at('taints')?.items()?.length === 0;
  const settings = passThroughKubeadmFields(
    isJoin ? 'JoinConfiguration' : 'InitConfiguration',
    document,
    context,
  );
  if (machine === undefined && settings.kubeadm !== undefined) {
    const fields = flattenKubeadmFields(settings.kubeadm).map(({ name }) => name);
    notes.add(document.line, texts.noHost, { fields });
  }
  if (machine !== undefined) {
    facts.push({
      kind: 'machine',
      at: { file, line: document.line },
      machine,
      roles: [
        ...(isMaster ? (['control-plane'] as const) : []),
        ...(isWorker ? (['worker'] as const) : []),
      ],
      ...(settings.kubeadm === undefined ? {} : { settings }),
      isOnlyOwn: true,
    });
  }
  const joined = document.at('discovery', 'bootstrapToken', 'apiServerEndpoint');
  const { host, port } = readAddressPort(joined?.text() ?? '');
  const apiServerPort = readPort(api?.at('bindPort')?.text());
  if (host === '' && apiServerPort === undefined) return;
  const isEndpoint = host !== '' && !hasPlaceholder(host) && !isLoopback(host);
  facts.push({
    kind: 'cluster',
    at: { file, line: (joined ?? api ?? document).line },
    settings: {
      ...(isEndpoint ? { endpoint: host } : {}),
      ...(apiServerPort === undefined ? {} : { apiServerPort }),
    },
    ...(isEndpoint && port !== undefined ? { endpointPort: port } : {}),
  });
}

/** ClusterStatus, which kubeadm stored in the cluster up to 1.21: every master by its name. */
export function readClusterStatus(document: ConfigValue, { file, facts }: KubeadmContext): void {
  for (const [name, endpoint] of document.at('apiEndpoints')?.entries() ?? []) {
    facts.push({
      kind: 'machine',
      at: { file, line: endpoint.line },
      machine: toHostReference(endpoint.at('advertiseAddress')?.text() ?? '', name),
      roles: ['control-plane'],
    });
  }
}

/** Combines the addresses and name of one host. Without a name, the file's folder provides one. */
function hostReferenceOf(
  addresses: readonly string[],
  name: string | undefined,
  file: string,
): HostReference | undefined {
  const clues = addresses
    .map((address) => address.trim())
    .filter((address) => address !== '' && !hasPlaceholder(address) && !isLoopback(address))
    .map((address) => toHostReference(address));
  const own = name === undefined || hasPlaceholder(name) ? hostOfPath(file)?.names : [name];
  const names = [...(own ?? []), ...clues.flatMap((clue) => clue.names)];
  const found = [...new Set(clues.flatMap((clue) => clue.addresses))];
  return names.length + found.length === 0 ? undefined : { names, addresses: found };
}
