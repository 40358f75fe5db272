import { registryOf } from '../../../design/model/kubeadm-fields.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import { clueOf, isLoopback } from '../text/address-port.ts';
import { hostsOfPattern } from './host-pattern.ts';
import type { ConfigReader, Fact, HostReference, HostFact, FileLine } from '../facts.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import {
  readKubernetesVersion,
  readPort,
  subnetsOf,
  wholeNumber,
} from '../kubernetes/kubernetes-values.ts';
import { FileNotes } from '../text/notes.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import { placeLabels } from '../kubernetes/place-labels.ts';
import { loginFacts } from './login.ts';
import { readYamlFile, type ConfigValue } from '../text/yaml-file.ts';

const texts = localizedTexts({
  unknownHost: 'group {group} contains “{host}”, which is not a known host.',
  nothing: 'This file contains no kubekey Cluster, Inventory or Config.',
});

type Role = HostFact['roles'][number];

/** Groups of kubekey 1 to 4. */
const roleOfGroup: Readonly<Record<string, Role>> = {
  master: 'control-plane',
  'control-plane': 'control-plane',
  kube_control_plane: 'control-plane',
  worker: 'worker',
  kube_worker: 'worker',
  etcd: 'etcd',
};

interface KubekeyHost {
  readonly line: number;
  readonly machine: HostReference;
  readonly labels: ConfigValue | undefined;
}

/** `kind: Cluster` of kubekey up to 3, and `Inventory` and `Config` of kubekey 4. */
export const kubekeyReader: ConfigReader = {
  id: 'kubekey',
  name: 'kubekey',
  canRead: (text) =>
    !/^[ \t]*```/m.test(text) &&
    /^["']?apiVersion["']?\s*:\s*["']?kubekey\.kubesphere\.io\//m.test(text),
  read: (text, file) => {
    const notes = new FileNotes(file);
    const read = readYamlFile(text, notes);
    if (!read.ok) return read;
    const facts = read.documents.flatMap((document): Fact[] => {
      const spec = document.at('spec');
      if (spec === undefined) return [];
      switch (document.at('kind')?.text()) {
        case 'Cluster': {
          const found = machines(spec, 'roleGroups', file, notes);
          return [
            ...found,
            ...logins(spec, file, notes),
            ...clusterFacts(spec, membersAmong(found), file),
          ];
        }
        case 'Inventory': {
          const found = machines(spec, 'groups', file, notes);
          const members = membersAmong(found);
          const at = { file, line: spec.line };
          const known = [...found, ...logins(spec, file, notes)];
          return members.length === 0
            ? known
            : [...known, { kind: 'etcd', at, members, settings: {} }];
        }
        case 'Config':
          return configFacts(spec, file);
        default:
          return [];
      }
    });
    const [first] = facts;
    if (first === undefined) return { ok: false, message: message(texts.nothing) };
    // KubeKey can also install k3s.
    const isK3s = read.documents.some((each) =>
      ['type', 'version'].some((key) =>
        each.at('spec', 'kubernetes', key)?.text()?.endsWith('k3s'),
      ),
    );
    const settings = { installer: isK3s ? 'k3s' : 'kubekey' } as const;
    return {
      ok: true,
      facts: [...facts, { kind: 'cluster', at: first.at, settings }],
      notes: notes.all,
    };
  },
};

/** The hosts are a list in earlier files, and a mapping from kubekey 4. */
function logins(spec: ConfigValue, file: string, notes: FileNotes): Fact[] {
  const hosts = spec.at('hosts');
  const all = [...(hosts?.items() ?? []), ...(hosts?.entries() ?? []).map(([, host]) => host)];
  const given = all.map((host) => ({
    line: host.line,
    user: (host.at('user') ?? host.at('connector', 'user'))?.text(),
    port: (host.at('port') ?? host.at('connector', 'port'))?.text(),
  }));
  return loginFacts(given, file, notes);
}

function membersAmong(machines: readonly HostFact[]): HostReference[] {
  return machines.flatMap(({ roles, machine }) => (roles.includes('etcd') ? [machine] : []));
}

function machines(
  spec: ConfigValue,
  groupsKey: string,
  file: string,
  notes: FileNotes,
): HostFact[] {
  const hosts = hostsOf(spec.at('hosts'));
  const roles = new Map<string, Set<Role>>();
  for (const [group, body] of spec.at(groupsKey)?.entries() ?? []) {
    const role = roleOfGroup[group];
    const members = body.at('hosts') ?? body;
    for (const item of role === undefined ? [] : (members.items() ?? [])) {
      for (const host of hostsOfPattern(item.text() ?? '')) {
        // The host that runs kubekey 4 needs no entry and has no address here.
        if (host === 'localhost') continue;
        if (!hosts.has(host))
          notes.add(item.line, texts.unknownHost, { group, host }, ['host', host]);
        else roles.set(host, (roles.get(host) ?? new Set()).add(role ?? 'worker'));
      }
    }
  }
  return [...hosts].flatMap(([name, { line, machine, labels }]): HostFact[] => {
    const own = roles.get(name);
    if (own === undefined) return [];
    return [
      {
        kind: 'machine',
        at: { file, line },
        machine,
        roles: [...own],
        ...placeLabels(labels),
      },
    ];
  });
}

/** A list in earlier files, and a mapping from kubekey 4. */
function hostsOf(hosts: ConfigValue | undefined): ReadonlyMap<string, KubekeyHost> {
  const named = (hosts?.items() ?? []).flatMap((host): [string, ConfigValue][] => {
    const name = host.at('name')?.text();
    return name === undefined ? [] : [[name, host]];
  });
  return new Map(
    [...named, ...(hosts?.entries() ?? [])].map(([name, host]): [string, KubekeyHost] => {
      const addresses = [
        ...(host.at('internalAddress')?.text() ?? '').split(','),
        host.at('internal_ipv4')?.text(),
        host.at('internal_ipv6')?.text(),
        host.at('address')?.text(),
        host.at('connector', 'host')?.text(),
      ]
        .map((text) => text?.trim() ?? '')
        .filter((text) => text !== '' && !isLoopback(text) && !hasPlaceholder(text))
        .map((text) => clueOf(text));
      const machine = {
        names: [...new Set([name, ...addresses.flatMap(({ names }) => names)])],
        addresses: [...new Set(addresses.flatMap((clue) => clue.addresses))],
      };
      return [name, { line: host.line, machine, labels: host.at('labels') }];
    }),
  );
}

function clusterFacts(spec: ConfigValue, members: readonly HostReference[], file: string): Fact[] {
  const text = (...path: string[]): string | undefined => spec.at(...path)?.text();
  const endpoint = spec.at('controlPlaneEndpoint');
  const address = text('controlPlaneEndpoint', 'address');
  const type = text('etcd', 'type');
  return [
    {
      kind: 'cluster',
      at: { file, line: (spec.at('kubernetes') ?? spec).line },
      settings: omitUndefined({
        kubernetesVersion: readKubernetesVersion(text('kubernetes', 'version')),
        clusterName: text('kubernetes', 'clusterName'),
        // By default, kubekey uses the name of the cluster as its domain.
        dnsDomain: text('kubernetes', 'dnsDomain') ?? text('kubernetes', 'clusterName'),
        podSubnets: subnetsOf(text('network', 'kubePodsCIDR')),
        serviceSubnets: subnetsOf(text('network', 'kubeServiceCIDR')),
        endpoint: text('controlPlaneEndpoint', 'domain') ?? address,
        imageRegistry: privateRegistry(spec),
      }),
      ...omitUndefined({
        endpointPort: readPort(text('controlPlaneEndpoint', 'port')),
        endpointAddress: address,
      }),
      ...(text('kubernetes', 'proxyMode') === 'ipvs' &&
        spec.at('kubernetes', 'kubeProxyConfiguration', 'ipvs', 'excludeCIDRs') === undefined && {
          cleansIpvs: true,
        }),
    },
    ...inFront(text('controlPlaneEndpoint', 'internalLoadbalancer'), address, {
      file,
      line: (endpoint ?? spec).line,
    }),
    {
      kind: 'etcd',
      at: { file, line: (spec.at('etcd') ?? spec).line },
      members,
      ...(type === undefined ? {} : { placement: type === 'kubeadm' ? 'stacked' : 'external' }),
      settings: omitUndefined({
        heartbeatInterval: wholeNumber(text('etcd', 'heartbeatInterval')),
        electionTimeout: wholeNumber(text('etcd', 'electionTimeout')),
        quotaBackendBytes: wholeNumber(text('etcd', 'quotaBackendBytes')),
      }),
    },
  ];
}

/** By default, kubekey expects the images in the folder `kubesphere` of a private registry. */
function privateRegistry(spec: ConfigValue): string | undefined {
  const registry = spec.at('registry', 'privateRegistry')?.text() ?? '';
  const folder = spec.at('registry', 'namespaceOverride')?.text() ?? '';
  return registry === '' || hasPlaceholder(registry + folder)
    ? undefined
    : registryOf(`${registry}/${folder || 'kubesphere'}`);
}

function configFacts(spec: ConfigValue, file: string): Fact[] {
  const text = (...path: string[]): string | undefined => {
    const value = spec.at(...path)?.text();
    return value === undefined || hasPlaceholder(value) ? undefined : value;
  };
  const front = ['kubernetes', 'control_plane_endpoint'];
  const vip = text(...front, 'kube_vip', 'address');
  const type = text(...front, 'type')?.replace('_', '-');
  const deployment = text('etcd', 'deployment_type');
  const settings = omitUndefined({
    kubernetesVersion: readKubernetesVersion(text('kubernetes', 'kube_version')),
    clusterName: text('kubernetes', 'cluster_name'),
    dnsDomain: text('dns', 'domain'),
    podSubnets: subnetsOf(text('cni', 'pod_cidr')),
    serviceSubnets: subnetsOf(text('cni', 'service_cidr')),
    apiServerPort: readPort(text('kubernetes', 'apiserver', 'port')),
    endpoint: text(...front, 'host'),
    imageRegistry: registryOf(text('kubernetes', 'image_repository')),
  });
  return [
    {
      kind: 'cluster',
      at: { file, line: (spec.at('kubernetes') ?? spec).line },
      settings,
      ...omitUndefined({
        endpointPort: readPort(text(...front, 'port')),
        endpointAddress: type === 'kube-vip' ? vip : text(...front, 'local', 'address'),
      }),
    },
    ...inFront(type, vip, { file, line: (spec.at(...front) ?? spec).line }),
    {
      kind: 'etcd',
      at: { file, line: (spec.at('etcd') ?? spec).line },
      members: [],
      ...(deployment === undefined
        ? {}
        : { placement: deployment === 'internal' ? 'stacked' : 'external' }),
      settings: omitUndefined({
        version: /^v?(3\.\d+\.\d+)$/.exec(text('etcd', 'etcd_version') ?? '')?.[1],
        heartbeatInterval: wholeNumber(text('etcd', 'env', 'heartbeat_interval')),
        electionTimeout: wholeNumber(text('etcd', 'env', 'election_timeout')),
        quotaBackendBytes: wholeNumber(text('etcd', 'env', 'quota_backend_bytes')),
      }),
    },
  ];
}

/** Load balancing that kubekey itself sets up: kube-vip, or a proxy on every node. */
function inFront(type: string | undefined, address: string | undefined, at: FileLine): Fact[] {
  if (type === 'haproxy') {
    return [
      {
        kind: 'proxy',
        at,
        // Source: builtin/core/roles/kubernetes/pre-kubernetes/templates/haproxy/haproxy.cfg.
        settings: { software: 'haproxy', port: undefined, mode: 'tcp', healthCheck: 'readyz' },
        boundTo: ['127.0.0.1'],
        backends: [],
      },
    ];
  }
  if (type !== 'kube-vip' || address === undefined) return [];
  return [
    {
      kind: 'virtual-address',
      at,
      by: 'kube-vip',
      peers: [],
      settings: { address },
      usesIpvs: true,
    },
  ];
}
