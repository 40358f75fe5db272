import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { podNetworkForPlugin } from '../../../design/site/network-plugin.ts';
import { urlHost } from '../../../design/site/site.ts';
import { isInterfaceName } from '../../../design/site/usable.ts';
import { proxySettingsOf } from '../kubernetes/containerd.ts';
import { etcdFlagSettings, etcdFactFromUrls } from '../etcd/etcd-options.ts';
import type { Fact, FileLine, KeyValue } from '../facts.ts';
import {
  readPort,
  extraArgs,
  keptExtraArgs,
  unlessPlaceholder,
} from '../kubernetes/kubernetes-values.ts';
import { isLoopback } from '../text/address-port.ts';
import { FileNotes } from '../text/notes.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { isAddressPlaceholder } from '../text/placeholder.ts';
import { textAt, itemsAt, type ConfigValue } from '../text/yaml-file.ts';
import { builtInProxyFact } from './built-in-proxy.ts';
import { keysOfDocument } from './stated-keys.ts';

const texts = localizedTexts({
  vip: 'k0s uses its built-in keepalived to fail the VIP {address} over between the masters. The design shows it as a VIP on the masters.',
});

/**
 * Reads the datastore, API settings, VIP and node proxy from the ClusterConfig in k0sctl.yaml.
 * Source: k0sproject/k0s, pkg/apis/k0s/v1beta1/{storage,cplb,nllb}.go.
 */
export function k0sFacts(document: ConfigValue, at: FileLine, notes: FileNotes): Fact[] {
  const spec = document.at('spec', 'k0s', 'config', 'spec');
  const lineOf = (value: ConfigValue | undefined): FileLine => ({
    ...at,
    line: value?.line ?? at.line,
  });
  const [storage, vip, proxy] = [
    spec?.at('storage'),
    spec?.at('network', 'controlPlaneLoadBalancing'),
    spec?.at('network', 'nodeLocalLoadBalancing'),
  ];
  for (const [part, known] of [
    [vip, 'Keepalived'],
    [proxy, 'EnvoyProxy'],
  ] as const) {
    const type = textAt(part, 'type') ?? known;
    if (textAt(part, 'enabled') === 'true' && type !== known)
      notes.leaveOut(lineOf(part).line, 'setting', type);
  }
  const isBypassed =
    textAt(proxy, 'enabled') !== 'true' &&
    textAt(spec, 'api', 'externalAddress') === undefined &&
    itemsAt(document, 'spec', 'hosts').some((host) => textAt(host, 'role') === 'worker');
  return [
    readK0sApiSettings(spec?.at('api'), at),
    { kind: 'cluster', at, settings: readK0sSettings(spec, itemsAt(document, 'spec', 'hosts')[0]) },
    ...readK0sDatastore(storage, lineOf(storage), notes),
    ...(textAt(vip, 'enabled') === 'true' ? readK0sVip(vip, lineOf(vip), notes, isBypassed) : []),
    ...(textAt(proxy, 'enabled') === 'true' ? [builtInProxyFact(lineOf(proxy))] : []),
  ];
}

/** A design has one login and one HTTP proxy, so they are those of the first `host`. */
function readK0sSettings(spec: ConfigValue | undefined, host: ConfigValue | undefined) {
  const [user, address, port] = ['user', 'address', 'port'].map((key) =>
    textAt(host, 'ssh', 'bastion', key),
  );
  return omitUndefined({
    apiServerOptions: keptExtraArgs(spec?.at('api')),
    controllerManagerOptions: keptExtraArgs(spec?.at('controllerManager')),
    schedulerOptions: keptExtraArgs(spec?.at('scheduler')),
    podNetwork: podNetworkForPlugin('k0s', textAt(spec, 'network', 'provider')),
    dnsDomain: unlessPlaceholder(textAt(spec, 'network', 'clusterDomain')),
    sshUser: unlessPlaceholder(textAt(host, 'ssh', 'user')),
    sshPort: readPort(textAt(host, 'ssh', 'port')),
    sshJumpHost: unlessPlaceholder(
      address && `${user ? `${user}@` : ''}${urlHost(address)}${port ? `:${port}` : ''}`,
    ),
    ...proxySettingsOf((name) => textAt(host, 'environment', name.toUpperCase())),
  });
}

/**
 * Reads the API port. Without `externalAddress`, the `sans` become candidates for the API endpoint.
 */
function readK0sApiSettings(api: ConfigValue | undefined, at: FileLine): Fact {
  const possibleEndpoints = itemsAt(api, 'sans')
    .flatMap((each) => each.text() ?? [])
    .filter((each) => !isLoopback(each) && !isAddressPlaceholder(each));
  return {
    kind: 'cluster',
    at,
    settings: omitUndefined({ apiServerPort: readPort(textAt(api, 'port')) }),
    ...(textAt(api, 'externalAddress') === undefined && { possibleEndpoints }),
  };
}

/**
 * Known keys of `storage` and `storage.etcd`. Any other key may change the datastore, and is
 * reported.
 */
const plainKeys = /^(?:type|etcd|kine|peerAddress|extraArgs|rawArgs|ca|externalCluster)$/;

function readK0sDatastore(
  storage: ConfigValue | undefined,
  at: FileLine,
  notes: FileNotes,
): Fact[] {
  const type = textAt(storage, 'type') ?? 'etcd';
  if (type === 'kine') return [{ kind: 'cluster', at, settings: {}, datastore: 'SQL (kine)' }];
  const external = storage?.at('etcd', 'externalCluster');
  const urls = itemsAt(external, 'endpoints').flatMap((each) => each.text() ?? []);
  const [strange] = [...(storage?.entries() ?? []), ...(storage?.at('etcd')?.entries() ?? [])]
    .map(([key]) => key)
    .filter((key) => !plainKeys.test(key));
  const lacksUrls = (external?.entries().length ?? 0) > 0 && urls.length === 0;
  const about = type === 'etcd' ? (lacksUrls ? 'externalCluster' : strange) : type;
  if (about !== undefined) {
    notes.leaveOut(at.line, 'setting', about);
    return [];
  }
  return [
    urls.length > 0
      ? { ...etcdFactFromUrls(urls), at, placement: 'external' }
      : {
          kind: 'etcd',
          at,
          members: [],
          placement: 'stacked',
          settings: etcdFlagSettings(extraArgs(storage?.at('etcd', 'extraArgs'))),
        },
  ];
}

/** All values of k0sctl.yaml, without the hosts that it removes. */
export function k0sKeysOf(document: ConfigValue): KeyValue[] {
  const hosts = itemsAt(document, 'spec', 'hosts')
    .filter((host) => textAt(host, 'reset') !== 'true')
    .flatMap((host) => keysOfDocument(host, ['spec', 'hosts']));
  const others = keysOfDocument(document)
    .filter(([path]) => path[1] !== 'hosts')
    .map(([path, value]): KeyValue => [
      path,
      path[2] === 'version' ? value.replace(/^v/, '') : value,
    ]);
  return [...hosts, ...others];
}

/** The network interface on which the masters hold the VIP, if the file names one. */
export function k0sVipInterface(document: ConfigValue): string | undefined {
  const network = document.at('spec', 'k0s', 'config', 'spec', 'network');
  const [instance] = itemsAt(network, 'controlPlaneLoadBalancing', 'keepalived', 'vrrpInstances');
  const name = textAt(instance, 'interface');
  return name !== undefined && isInterfaceName(name) ? name : undefined;
}

function readK0sVip(
  balancing: ConfigValue | undefined,
  at: FileLine,
  notes: FileNotes,
  isBypassed: boolean,
): Fact[] {
  const [address] = itemsAt(balancing, 'keepalived', 'vrrpInstances')
    .flatMap((instance) => itemsAt(instance, 'virtualIPs'))
    .flatMap((each) => canonicalIp(each.text()?.split('/')[0] ?? '') ?? []);
  if (address === undefined) {
    notes.leaveOut(at.line, 'setting', 'controlPlaneLoadBalancing');
    return [];
  }
  notes.add(at.line, texts.vip, { address });
  const faults = isBypassed ? [notes.createFault('unused-by-nodes', at.line, address)] : [];
  return [
    { kind: 'virtual-address', at, faults, by: 'kube-vip', peers: [], settings: { address } },
  ];
}
