import { etcdFlagSettings } from '../etcd/etcd-options.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { isInterfaceName } from '../../../design/site/usable.ts';
import { podNetworkForPlugin } from '../../../design/site/network-plugin.ts';
import { anyRegistry, parseRegistryMirror } from '../../../design/site/registry-mirrors.ts';
import { proxySettingsOf } from '../kubernetes/containerd.ts';
import type { ConfigReader, Fact, HostFact, KeyValue } from '../facts.ts';
import {
  readKubernetesVersion,
  readPort,
  subnetsOf,
  optionsToKeep,
  extraArgs,
  keptExtraArgs,
} from '../kubernetes/kubernetes-values.ts';
import { locationFromLabels } from '../kubernetes/place-labels.ts';
import { toHostReference, isLoopback, readAddressPort } from '../text/address-port.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { FileNotes } from '../text/notes.ts';
import { hasPlaceholder, isAddressPlaceholder } from '../text/placeholder.ts';
import { roleOfName } from '../text/role-of-name.ts';
import { unrenderedTemplateError } from '../text/template.ts';
import { itemsAt, readYamlFile, textAt, type ConfigValue } from '../text/yaml-file.ts';
import { builtInProxyFact } from './built-in-proxy.ts';
import { fromJsonPatch } from './json-patch.ts';
import { keysOfDocument } from './stated-keys.ts';

const nothing: Localized = {
  en: 'This part of a Talos configuration does not identify a host. Import each host’s full configuration.',
};

/** The machine configuration of a Talos host, or a patch with its name and addresses. */
export const talosReader: ConfigReader = {
  id: 'talos',
  name: 'Talos',
  canRead: (text) =>
    !/^[ \t]*```/m.test(text) &&
    (/^[ -]+path: +["']?\/machine\/network\b/m.test(text) ||
      (/^node: /m.test(text) && /^spec:/m.test(text) && /^ +machine:|\\nmachine:/m.test(text)) ||
      /^kind: +(?:HostnameConfig|Layer2VIPConfig)\b/m.test(text) ||
      (/^cluster:/m.test(text) && /^ {2}controlPlane:\n {4}endpoint:/m.test(text)) ||
      (/^machine:/m.test(text) &&
        /^ +(?:type: +["']?(?:controlplane|worker|init|join)\b|hostname:|interfaces:)/m.test(
          text,
        ))),
  read: (text, file) => {
    const notes = new FileNotes(file);
    const read = readYamlFile(text, notes);
    if (!read.ok) return unrenderedTemplateError(text) ?? read;
    const printed = read.documents.filter((each) => each.at('node') && each.at('spec'));
    const facts =
      printed.length > 0
        ? printed.flatMap((each) => talosctlOutputFacts(each, file, notes))
        : talosHostFacts(read.documents.flatMap(fromJsonPatch), file);
    const [first] = facts;
    return first === undefined
      ? (unrenderedTemplateError(text) ?? { ok: false, message: message(nothing) })
      : { ok: true, facts, notes: notes.all };
  },
};

/** `talosctl get mc -o yaml` prints the configuration of each host in `spec`, as a mapping or a text. */
function talosctlOutputFacts(resource: ConfigValue, file: string, notes: FileNotes): Fact[] {
  const spec = resource.at('spec');
  const node = textAt(resource, 'node');
  // Skips the `persistent` config, the on-disk copy that is printed next to the active one.
  if (spec === undefined || textAt(resource, 'metadata', 'id') === 'persistent') return [];
  const read = readYamlFile(spec.text() ?? '', notes, spec.line);
  if (read.ok) return talosHostFacts([spec, ...read.documents], file, node);
  notes.leaveOut(spec.line, 'host', node);
  return [];
}

/**
 * Reads the facts of one Talos host. It searches all `documents`, because newer versions move
 * settings into separate kinds such as `HostnameConfig`.
 */
function talosHostFacts(documents: readonly ConfigValue[], file: string, node = ''): Fact[] {
  const ofKind = (kind: RegExp): ConfigValue[] =>
    documents.filter((document) => kind.test(textAt(document, 'kind') ?? ''));
  const main = documents.find((document) => document.at('machine') !== undefined);
  const at = { file, line: (main?.at('machine') ?? documents[0])?.line ?? 1 };
  const devices = itemsAt(main, 'machine', 'network', 'interfaces').flatMap((device) => [
    device,
    ...itemsAt(device, 'vlans'),
  ]);
  const addresses = [...devices, ...ofKind(/^(?:Link|Bond|Bridge|VLAN)Config$/)]
    .flatMap((device) => itemsAt(device, 'addresses'))
    .flatMap(
      (each) =>
        canonicalIp((each.text() ?? textAt(each, 'address') ?? '').split('/')[0] ?? '') ?? [],
    );
  // With DHCP, takes the host's address from a /32 or /128 in `validSubnets`.
  if (addresses.length === 0) {
    const subnets = itemsAt(main, 'machine', 'kubelet', 'nodeIP', 'validSubnets');
    addresses.push(...subnets.flatMap((each) => addressOfSingleIpSubnet(each.text() ?? '')));
  }
  const [vip, link] =
    [
      ...itemsAt(main, 'machine', 'network', 'interfaces').flatMap(vipsOfDevice),
      ...ofKind(/VIPConfig$/).map((each) => [textAt(each, 'name'), textAt(each, 'link')]),
    ]
      .map(([address = '', name]) => [canonicalIp(address), name])
      .find(([address]) => address !== undefined) ?? [];
  const names = [
    textAt(main, 'machine', 'network', 'hostname'),
    textAt(ofKind(/^HostnameConfig$/)[0], 'hostname'),
  ].flatMap((name) => (name === undefined || hasPlaceholder(name) ? [] : [name]));
  // The `node` address of talosctl is the last resort, because it may be outside the cluster's
  // network.
  if (names.length + addresses.length === 0 && node !== vip && !isLoopback(node)) {
    addresses.push(...toHostReference(node).addresses);
    names.push(...toHostReference(node).names);
  }
  const roles = talosRolesOf(textAt(main, 'machine', 'type'), vip, names[0]);
  const isPattern = names.length + addresses.length === 0;
  const isForAll = isPattern && roles.length === 0;
  if (isForAll && main?.at('cluster', 'controlPlane', 'endpoint') === undefined) return [];
  const labels = main?.at('machine', 'nodeLabels') ?? ofKind(/^KubeNodeConfig$/)[0]?.at('labels');
  const cluster = main?.at('cluster');
  const [own] = ofKind(/^KubeClusterConfig$/);
  const url = textAt(cluster, 'controlPlane', 'endpoint') ?? textAt(own, 'endpoint') ?? '';
  const { host, port } = readAddressPort(url.replace(/\/$/, ''));
  const isEndpoint = host !== '' && !isLoopback(host) && !isAddressPlaceholder(host);
  const image =
    textAt(cluster, 'apiServer', 'image') ??
    textAt(ofKind(/^KubeAPIServerConfig$/)[0], 'image') ??
    textAt(main, 'machine', 'kubelet', 'image');
  const subnetsAt = (key: string): string[] | undefined =>
    subnetsOf(
      itemsAt(cluster, 'network', key)
        .map((each) => each.text())
        .join(),
    );
  const options = [
    ...optionsToKeep(extraArgs(cluster?.at('apiServer', 'extraArgs'))),
    // Talos passes this document as `--authentication-config`, which can allow anonymous access to
    // /readyz.
    ...ofKind(/^KubeAuthenticationConfig$/).map(() => ({
      name: 'authentication-config',
      value: 'authentication-config.yaml',
    })),
  ];
  const isEncrypted = ['secretboxEncryptionSecret', 'aescbcEncryptionSecret'].some(
    (key) => textAt(cluster, key) !== undefined,
  );
  const hasPrism =
    textAt(main, 'machine', 'features', 'kubePrism', 'enabled') === 'true' ||
    ofKind(/^KubePrismConfig$/).length > 0;
  const mirrors = ofKind(/^RegistryMirrorConfig$/)
    .flatMap((each) => {
      const name = textAt(each, 'name')?.replace(/^\*$/, anyRegistry);
      return itemsAt(each, 'endpoints').map((endpoint) => `${name}=${textAt(endpoint, 'url')}`);
    })
    .filter((each) => parseRegistryMirror(each));
  const machine: HostFact = {
    kind: 'machine',
    at,
    machine: { names, addresses },
    roles,
    isOnlyOwn: true,
    ...(isPattern ? { isPattern } : { statesVip: true }),
    ...locationFromLabels(labels),
  };
  return [
    ...(isForAll ? [] : [machine]),
    {
      kind: 'cluster',
      at: { file, line: (cluster ?? own ?? at).line },
      settings: omitUndefined({
        installer: 'talos' as const,
        apiServerOptions: options.length > 0 ? options : undefined,
        controllerManagerOptions: keptExtraArgs(cluster?.at('controllerManager')),
        schedulerOptions: keptExtraArgs(cluster?.at('scheduler')),
        podNetwork: podNetworkForPlugin('talos', textAt(cluster, 'network', 'cni', 'name')),
        registryMirrors: mirrors.length > 0 ? mirrors : undefined,
        ...proxySettingsOf((name) => textAt(main, 'machine', 'env', name)),
        encryptSecrets: isEncrypted || undefined,
        clusterName: textAt(cluster, 'clusterName') ?? textAt(own, 'clusterName'),
        kubernetesVersion: readKubernetesVersion(/:(v1\.[\d.]+)/.exec(image ?? '')?.[1]),
        dnsDomain: textAt(cluster, 'network', 'dnsDomain'),
        podSubnets: subnetsAt('podSubnets'),
        serviceSubnets: subnetsAt('serviceSubnets'),
        apiServerPort: readPort(textAt(cluster, 'controlPlane', 'localAPIServerPort')),
        endpoint: isEndpoint ? host : undefined,
      }),
      keys: { values: documents.flatMap(talosKeysOf), host: machine },
      ...(isEndpoint && { endpointPort: port ?? 443 }),
    },
    // `isUsual` omits KubePrism if there is a VIP or load balancer. Outside clients need those, so
    // the verdict should be about them.
    ...(hasPrism ? [{ ...builtInProxyFact(at), isUsual: true } as const] : []),
    // Talos always runs etcd on its masters.
    {
      kind: 'etcd',
      at,
      members: [],
      placement: 'stacked',
      settings: etcdFlagSettings(extraArgs(cluster?.at('etcd', 'extraArgs'))),
    },
    // Talos's VIP is modelled as kube-vip: its holder is elected in etcd, so it also depends on the
    // quorum.
    ...(vip === undefined
      ? []
      : [
          {
            kind: 'virtual-address',
            at,
            by: 'kube-vip',
            ...(!isPattern && { machine: machine.machine }),
            peers: [],
            settings: { address: vip },
            ...(link !== undefined && isInterfaceName(link) && { interface: link }),
          } as const,
        ]),
  ];
}

/** The keys of older configs that the export writes as documents of their own. */
const movedKeys = new Map([
  ['machine.network.hostname', ['HostnameConfig', 'hostname']],
  ['machine.network.interfaces.vip.ip', ['Layer2VIPConfig', 'name']],
  ['machine.network.interfaces.interface', ['Layer2VIPConfig', 'link']],
]);

function talosKeysOf(document: ConfigValue): KeyValue[] {
  // `talosctl get` can print a whole config as one text.
  if (document.text() !== undefined) return [];
  const kind = textAt(document, 'kind');
  const values = keysOfDocument(document, kind === undefined ? [] : [kind]);
  const hasVip = values.some(([path]) => path.includes('vip'));
  return values.flatMap(([path, value]): KeyValue[] => {
    const key = path.join('.');
    const isLabel = /^\w+Config\.(?:apiVersion|kind)$|^HostnameConfig\.auto$/.test(key);
    if (isLabel || (key === 'machine.network.interfaces.interface' && !hasVip)) return [];
    return [[movedKeys.get(key) ?? path, value]];
  });
}

/** The VIP and the name of a network device, and of each of its VLANs, such as `bond0.20`. */
function vipsOfDevice(device: ConfigValue): (string | undefined)[][] {
  const name = textAt(device, 'interface');
  return [
    [textAt(device, 'vip', 'ip'), name],
    ...itemsAt(device, 'vlans').map((vlan) => [
      textAt(vlan, 'vip', 'ip'),
      name && `${name}.${textAt(vlan, 'vlanId')}`,
    ]),
  ];
}

function addressOfSingleIpSubnet(subnet: string): string[] {
  const [text = '', length] = subnet.split('/');
  const address = canonicalIp(text);
  return address !== undefined && length === (text.includes(':') ? '128' : '32') ? [address] : [];
}

/**
 * Returns the role for `machine.type`. A patch has no type, so a VIP implies a master, and
 * otherwise the host name decides.
 */
function talosRolesOf(
  type: string | undefined,
  vip: string | undefined,
  name = '',
): HostFact['roles'] {
  if (type === 'controlplane' || type === 'init') return ['control-plane'];
  if (type === 'worker' || type === 'join') return ['worker'];
  if (vip !== undefined) return ['control-plane'];
  const role = roleOfName(name);
  return role === 'control-plane' || (role === 'worker' && !/node/i.test(name)) ? [role] : [];
}
