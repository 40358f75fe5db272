import type { InstallerId } from '../../../design/model/control-plane/installer.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import { podNetworkForPlugin } from '../../../design/site/network-plugin.ts';
import type { ConfigReader, Fact, HostFact, FileLine, StatedKeys } from '../facts.ts';
import {
  unlessPlaceholder,
  readKubernetesVersion,
  subnetsOf,
} from '../kubernetes/kubernetes-values.ts';
import { locationFromLabelPairs } from '../kubernetes/place-labels.ts';
import { toHostReference, isLoopback, readAddressPort } from '../text/address-port.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { isAddressPlaceholder } from '../text/placeholder.ts';
import { FileNotes } from '../text/notes.ts';
import { itemsAt, readYamlFile, textAt, type ConfigValue } from '../text/yaml-file.ts';
import { builtInProxyFact } from './built-in-proxy.ts';
import { k0sFacts, k0sKeysOf, k0sVipInterface } from './k0s.ts';
import { keysOfDocument } from './stated-keys.ts';
import { talosReader } from './talos.ts';

const texts = localizedTexts({
  lvscare: 'sealos runs LVScare on each worker. The design shows it as HAProxy on each node.',
  k0s: 'Quorate does not read k0s.yaml, because it does not list the hosts. Import k0sctl.yaml or a host list.',
  nothing:
    'This {tool} file contains no hosts. Import the file that was used to create the cluster.',
});

type Roles = HostFact['roles'];

interface ListedHost {
  readonly line: number;
  /** Address or name that leads to the host. */
  readonly at: string | undefined;
  readonly name?: string | undefined;
  readonly roles: Roles;
  readonly labels?: readonly string[];
  readonly isRemoved?: boolean;
  /** Its addresses as a node, one for each IP family. */
  readonly nodeIps?: readonly string[];
  readonly device?: string | undefined;
  /** The VIPs that it can hold, if the file states them for each host. */
  readonly vips?: readonly string[];
}

/** Describes how to read one installer's file with the hosts of a cluster. */
interface HostList {
  readonly tool: string;
  readonly installer: InstallerId;
  /** Patterns that must all match to identify the file. */
  readonly marks: readonly RegExp[];
  readonly hosts: (document: ConfigValue) => readonly ListedHost[];
  readonly version: (document: ConfigValue) => string | undefined;
  readonly endpoint: (document: ConfigValue) => string | undefined;
  /** The networks of pods, then those of services, each separated by commas. */
  readonly networks?: (document: ConfigValue) => readonly (string | undefined)[];
  /** Whether the masters run etcd although the file has no etcd role. */
  readonly isStacked: boolean;
  readonly keys?: (document: ConfigValue) => StatedKeys;
  readonly more?: (document: ConfigValue, at: FileLine, notes: FileNotes) => readonly Fact[];
}

const usedOfTalhelper =
  /^(?:clusterName|kubernetesVersion|endpoint|cluster(?:Pod|Svc)Nets|cniConfig\.name|nodes\.(?:hostname|ipAddress|controlPlane)|\w+\.networkInterfaces\.(?:vip\.ip|dhcp))$/;

const lists: readonly HostList[] = [
  {
    tool: 'k0sctl',
    installer: 'k0s',
    marks: [/^["']?apiVersion["']?\s*:\s*["']?k0sctl\.k0sproject\.io\//m],
    hosts: (document) =>
      itemsAt(document, 'spec', 'hosts').map((host) => {
        const role = textAt(host, 'role') ?? '';
        const ways = ['ssh', 'openSSH', 'winRM'].map((way) => textAt(host, way, 'address'));
        const flagValues = (pattern: RegExp): string[] =>
          itemsAt(host, 'installFlags').flatMap(
            (flag) => pattern.exec(flag.text() ?? '')?.[1]?.split(',') ?? [],
          );
        return {
          line: host.line,
          at: textAt(host, 'privateAddress') ?? ways.find((way) => way !== undefined),
          name: textAt(host, 'hostname'),
          labels: flagValues(/^--labels[= ]["']?([^"' ]+)/),
          nodeIps: flagValues(/--node-ip=([^"' ]+)/).flatMap((each) => canonicalIp(each) ?? []),
          device: role.includes('controller') ? k0sVipInterface(document) : undefined,
          // `reset: true` makes k0sctl remove the host. Source: k0sproject/k0sctl, README.md,
          // “spec.hosts[*].reset”.
          isRemoved: textAt(host, 'reset') === 'true',
          roles: [
            ...(/controller|single/.test(role) ? (['control-plane'] as const) : []),
            ...(/worker|single/.test(role) ? (['worker'] as const) : []),
          ],
        };
      }),
    version: (document) => textAt(document, 'spec', 'k0s', 'version'),
    endpoint: (document) =>
      textAt(document, 'spec', 'k0s', 'config', 'spec', 'api', 'externalAddress'),
    networks: (document) => {
      const network = document.at('spec', 'k0s', 'config', 'spec', 'network');
      const isDual = textAt(network, 'dualStack', 'enabled') === 'true';
      return ['podCIDR', 'serviceCIDR'].map((key) =>
        [textAt(network, key), isDual ? textAt(network, 'dualStack', `IPv6${key}`) : ''].join(),
      );
    },
    keys: (document) => ({ values: k0sKeysOf(document) }),
    isStacked: false,
    more: k0sFacts,
  },
  {
    tool: 'RKE',
    installer: 'other',
    marks: [/^nodes:/m, /\brole:/, /\bcontrolplane\b/],
    hosts: (document) =>
      itemsAt(document, 'nodes').map((node) => {
        const role = new Set(itemsAt(node, 'role').map((each) => each.text()));
        return {
          line: node.line,
          at: textAt(node, 'internal_address') ?? textAt(node, 'address'),
          name: textAt(node, 'hostname_override'),
          roles: [
            ...(role.has('controlplane') ? (['control-plane'] as const) : []),
            ...(role.has('etcd') ? (['etcd'] as const) : []),
            ...(role.has('worker') ? (['worker'] as const) : []),
          ],
        };
      }),
    version: (document) => textAt(document, 'kubernetes_version'),
    endpoint: () => undefined,
    isStacked: false,
    // Adds the NGINX proxy that RKE runs on its nodes. Source: rancher/rke-tools,
    // templates/nginx.tmpl.
    more: (_document, at) => {
      const proxy = builtInProxyFact(at);
      return [
        {
          ...proxy,
          settings: { ...proxy.settings, software: 'nginx' },
          connectTimeout: 2,
          isUsual: true,
        },
      ];
    },
  },
  {
    tool: 'talhelper',
    installer: 'talos',
    marks: [/^nodes:/m, /\bcontrolPlane: *true\b/],
    hosts: (document) =>
      itemsAt(document, 'nodes').map((node) => ({
        line: node.line,
        // With several addresses, the first one is the node's own.
        at: textAt(node, 'ipAddress')?.split(',')[0],
        name: textAt(node, 'hostname'),
        roles: [textAt(node, 'controlPlane') === 'true' ? 'control-plane' : 'worker'] as const,
        vips: textAt(node, 'controlPlane') === 'true' ? talhelperVips(document, node) : [],
      })),
    version: (document) => textAt(document, 'kubernetesVersion'),
    endpoint: (document) => readAddressPort(textAt(document, 'endpoint') ?? '').host,
    networks: (document) =>
      ['clusterPodNets', 'clusterSvcNets'].map((key) =>
        itemsAt(document, key)
          .map((each) => each.text())
          .join(),
      ),
    keys: (document) => ({
      values: keysOfDocument(document).filter(([path]) => !usedOfTalhelper.test(path.join('.'))),
      hasOtherForm: true,
    }),
    more: (document, at) => {
      const podNetwork = podNetworkForPlugin('talos', textAt(document, 'cniConfig', 'name'));
      return podNetwork === undefined ? [] : [{ kind: 'cluster', at, settings: { podNetwork } }];
    },
    isStacked: true,
  },
  {
    tool: 'sealos',
    installer: 'other',
    marks: [/^["']?apiVersion["']?\s*:\s*["']?(?:apps\.sealos\.io|sealer\.cloud)\//m],
    hosts: (document) =>
      itemsAt(document, 'spec', 'hosts').flatMap((group) => {
        const isMaster = itemsAt(group, 'roles').some((role) => role.text() === 'master');
        return itemsAt(group, 'ips').map((ip) => ({
          line: ip.line,
          at: readAddressPort(ip.text() ?? '').host,
          roles: [isMaster ? 'control-plane' : 'worker'] as const,
        }));
      }),
    version: (document) => {
      const images = [document.at('spec', 'image')].flatMap(
        (image) => image?.items() ?? image ?? [],
      );
      const image = images.find((each) => /\/?kubernetes(?:-[a-z]+)?:/.test(each.text() ?? ''));
      return image?.text()?.split(':').at(-1);
    },
    endpoint: () => undefined,
    // Adds a node proxy, because each worker forwards `defaultVIP` to the masters itself. Source:
    // sealos, “LVScare User Guide”.
    more: (document, at, notes) => {
      const explained = itemsAt(document, 'spec', 'env').flatMap(
        (each) => /^defaultVIP=(.+)/.exec(each.text() ?? '')?.[1] ?? [],
      );
      notes.add(at.line, texts.lvscare);
      return [{ ...builtInProxyFact(at), explained }];
    },
    isStacked: true,
  },
];

/**
 * The VIPs of a master. Its own interfaces replace those under `controlPlane`, while patches add up.
 * Source: budimanjojo/talhelper, pkg/config/nodeconfigs.go.
 */
function talhelperVips(document: ConfigValue, node: ConfigValue): string[] {
  const levels = [node, document.at('controlPlane'), document];
  const devices = levels.map((each) => itemsAt(each, 'networkInterfaces'));
  return [
    ...(devices.find((each) => each.length > 0) ?? [])
      .flatMap((device) => [device, ...itemsAt(device, 'vlans')])
      .flatMap((device) => textAt(device, 'vip', 'ip') ?? []),
    ...levels.flatMap((each) => itemsAt(each, 'patches')).flatMap(vipsInPatch),
  ].flatMap((each) => canonicalIp(each) ?? []);
}

function vipsInPatch(patch: ConfigValue): string[] {
  const reading = talosReader.read(patch.text() ?? '', '');
  return (reading.ok ? reading.facts : []).flatMap(
    (fact) => (fact.kind === 'virtual-address' && fact.settings.address) || [],
  );
}

const k0sConfig = /^apiVersion: *["']?k0s\.k0sproject\.io\//m;

const detectInstallerFormat = (text: string): HostList | undefined =>
  lists.find(({ marks }) => marks.every((mark) => mark.test(text)));

/** The files of installers that list all hosts of a cluster. */
export const hostListReader: ConfigReader = {
  id: 'host-list',
  name: { en: 'k0sctl, RKE, talhelper and sealos' },
  canRead: (text) =>
    !/^[ \t]*```/m.test(text) &&
    (detectInstallerFormat(text) !== undefined || k0sConfig.test(text)),
  read: (text, file) => {
    const notes = new FileNotes(file);
    const read = readYamlFile(text, notes);
    if (!read.ok) return read;
    const list = detectInstallerFormat(text);
    // A k0s ClusterConfig is not read, but can select another datastore. So it is reported, also as
    // an extra document in k0sctl.yaml.
    if (k0sConfig.test(text)) {
      if (list === undefined) return { ok: false, line: 1, message: message(texts.k0s) };
      notes.leaveOut(1, 'unjudged', 'ClusterConfig');
    }
    const document = read.documents.find((each) => (list?.hosts(each).length ?? 0) > 0);
    if (list === undefined || document === undefined) {
      return { ok: false, message: message(texts.nothing, { tool: list?.tool ?? '' }) };
    }
    const more = list.more?.(document, { file, line: document.line }, notes) ?? [];
    return {
      ok: true,
      facts: [...installerFileFacts(list, document, file, notes), ...more],
      notes: notes.all,
    };
  },
};

function installerFileFacts(
  list: HostList,
  document: ConfigValue,
  file: string,
  notes: FileNotes,
): Fact[] {
  const hosts = list.hosts(document);
  for (const { line, at, name, isRemoved } of hosts)
    if (isRemoved)
      notes.leaveOut(line, 'removed', at === undefined || isLoopback(at) ? (name ?? at) : at);
  const kept = hosts.filter(({ isRemoved }) => !isRemoved);
  const machines = kept.map(
    ({ line, at, name, roles, labels, vips, nodeIps = [], device }): HostFact => {
      // Ignores a loopback address, which is an SSH port forward on the user's computer.
      const { names, addresses } = toHostReference(
        at === undefined || isLoopback(at) ? '' : at,
        ...(name === undefined ? [] : [name]),
      );
      return {
        kind: 'machine',
        at: { file, line },
        machine: { names, addresses: [...new Set([...addresses, ...nodeIps])] },
        roles,
        ...(vips && { statesVip: true }),
        ...(device !== undefined && { settings: { interface: device } }),
        ...locationFromLabelPairs(labels),
      };
    },
  );
  const at = { file, line: document.line };
  const masters = machines.filter(({ roles }) => roles.includes('control-plane'));
  const endpoint = list.endpoint(document) ?? '';
  const [pods, services] = list.networks?.(document) ?? [];
  return [
    ...machines,
    {
      kind: 'cluster',
      at,
      settings: omitUndefined({
        installer: list.installer,
        clusterName: unlessPlaceholder(textAt(document, 'clusterName')),
        kubernetesVersion: readKubernetesVersion(list.version(document)),
        endpoint: endpoint === '' || isAddressPlaceholder(endpoint) ? undefined : endpoint,
        podSubnets: subnetsOf(pods),
        serviceSubnets: subnetsOf(services),
      }),
      ...(list.keys && { keys: list.keys(document) }),
    },
    ...(list.isStacked
      ? [
          {
            kind: 'etcd' as const,
            at,
            members: masters.map(({ machine }) => machine),
            placement: 'stacked' as const,
            settings: {},
          },
        ]
      : []),
    ...machines.flatMap(({ machine }, place) =>
      (kept[place]?.vips ?? []).slice(0, 1).map((address): Fact => ({
        kind: 'virtual-address',
        at,
        by: 'kube-vip',
        machine,
        peers: [],
        settings: { address },
      })),
    ),
  ];
}
