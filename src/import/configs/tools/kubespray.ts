import { customImageRegistry } from '../../../design/model/control-plane/kubeadm-fields.ts';
import type { Variables } from './ansible-inventory.ts';
import type { EtcdFact, Fact, FileLine, ProxyAnswers, ProxyFact } from '../facts.ts';
import { kubeVipSubnet } from '../stated-subnets.ts';
import { readAddressPort } from '../text/address-port.ts';
import type { FileNotes } from '../text/notes.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import {
  readKubernetesVersion,
  readPort,
  subnetsOf,
  wholeNumber,
} from '../kubernetes/kubernetes-values.ts';
import { hasPlaceholder } from '../text/placeholder.ts';

/** Variables that only kubespray has, or KubeSphere's installer, which is based on it. */
export const kubesprayVariables =
  /^(?:loadbalancer_apiserver(?:_localhost)?|apiserver_loadbalancer_domain_name|kube_(?:version|service_addresses|pods_subnet|network_plugin|apiserver_port|apiserver_endpoint|vip_enabled)|etcd_deployment_type)$/;

/** Variables that choose a mode, with the values that Quorate knows. */
const modes = {
  loadbalancer_apiserver_type: /^(?:nginx|haproxy)?$/,
  etcd_deployment_type: /^(?:host|docker|kubeadm)?$/,
};

/**
 * Settings common to both local proxies. `port` is unset because they use the API servers' port.
 */
const forwarding = { mode: 'tcp', port: undefined } as const;

/** What kubespray 2.2x writes into the configs of the proxies (`roles/kubernetes/node/templates`). */
const localProxies = {
  nginx: {
    settings: { ...forwarding, software: 'nginx', healthCheck: 'tcp', idleTimeout: 600 },
    connectTimeout: 1,
  },
  haproxy: {
    settings: {
      ...forwarding,
      software: 'haproxy',
      healthCheck: 'readyz',
      checkInterval: 15,
      checkFall: 2,
    },
    connectTimeout: 30,
  },
} as const satisfies Record<string, { settings: ProxyAnswers; connectTimeout: number }>;

export function kubesprayProxyFact(at: FileLine, software: 'nginx' | 'haproxy'): ProxyFact {
  return { kind: 'proxy', at, ...localProxies[software], boundTo: ['127.0.0.1'], backends: [] };
}

/** Returns the cluster settings from kubespray's variables. */
export function kubesprayFacts(variables: Variables, file: string, notes: FileNotes): Fact[] {
  // Resolves a value that is just `{{ other_variable }}`, as in Kubespray's guide. Any other
  // template gives undefined.
  const resolveValue = (given: string | undefined): string | undefined => {
    const [, other] = /^\{\{ ?(\w+) ?\}\}$/.exec(given ?? '') ?? [];
    const value = other === undefined ? given : variables.get(other)?.text();
    return value === undefined || hasPlaceholder(value) ? undefined : value;
  };
  const variableText = (name: string): string | undefined =>
    resolveValue(variables.get(name)?.text());
  const fileLineOf = (...names: string[]): FileLine => {
    const lines = names.flatMap((name) => variables.get(name)?.line ?? []);
    return { file, line: lines[0] ?? 1 };
  };
  const subnetsIn = (...names: string[]): string[] | undefined => {
    const found = names.flatMap((name) => subnetsOf(variableText(name)) ?? []);
    return found.length === 0 ? undefined : found;
  };
  // Reads a boolean variable. Inventories define both IPv4 and IPv6 subnets, so flags such as
  // `ipv6_stack` decide which are used.
  const isOn = (name: string): boolean | undefined => {
    const value = variableText(name)?.toLowerCase();
    return value === undefined ? undefined : ['true', 'yes', 'on'].includes(value);
  };
  const usesIpv6 = isOn('ipv6_stack') ?? isOn('enable_dual_stack_networks');
  const families = [
    ...(isOn('ipv4_stack') === false ? [] : ['']),
    ...(usesIpv6 === false ? [] : ['_ipv6']),
  ];
  const balancer = variables.get('loadbalancer_apiserver');
  const url = readAddressPort(
    (variableText('kube_apiserver_endpoint') ?? '').replace(/(?<!\/)\/+$/, ''),
  );
  const written = balancer?.at('address')?.text();
  const address = resolveValue(written);
  // Reports an unresolved address, unless it refers to `kube_vip_address`, which another inventory
  // file sets.
  if (written !== undefined && address === undefined && !written.includes('kube_vip_address'))
    notes.leaveOut(balancer?.line ?? 1, 'value', 'loadbalancer_apiserver');
  for (const [name, known] of Object.entries(modes))
    if (!known.test(variableText(name) ?? ''))
      notes.leaveOut(fileLineOf(name).line, 'setting', name);
  const endpoint =
    variableText('apiserver_loadbalancer_domain_name') ?? (url.host === '' ? address : url.host);
  const settings = omitUndefined({
    kubernetesVersion: readKubernetesVersion(variableText('kube_version')),
    dnsDomain: variableText('dns_domain') ?? variableText('cluster_name'),
    podSubnets: subnetsIn(...families.map((family) => `kube_pods_subnet${family}`)),
    serviceSubnets: subnetsIn(...families.map((family) => `kube_service_addresses${family}`)),
    apiServerPort: readPort(variableText('kube_apiserver_port')),
    endpoint,
    imageRegistry: customImageRegistry(variableText('kube_image_repo')),
    httpProxy: variableText('https_proxy') || variableText('http_proxy') || undefined,
    noProxy: subnetsOf(variableText('additional_no_proxy') ?? variableText('no_proxy')),
  });
  const hasIpv6 = subnetsIn('kube_pods_subnet_ipv6', 'kube_service_addresses_ipv6') !== undefined;
  const facts: Fact[] = [];
  const isLocal = isOn('loadbalancer_apiserver_localhost');
  const lacksNodeProxy = isLocal === false || balancer !== undefined;
  if (Object.keys(settings).length > 0 || lacksNodeProxy || usesIpv6 === true) {
    facts.push({
      kind: 'cluster',
      at: fileLineOf('loadbalancer_apiserver', 'kube_version', 'kube_pods_subnet'),
      settings,
      ...(lacksNodeProxy && { lacksNodeProxy }),
      ...(usesIpv6 === true ? { ipv6: 'on' } : hasIpv6 && { ipv6: 'if-on' }),
      ...omitUndefined({
        endpointPort: readPort(resolveValue(balancer?.at('port')?.text())) ?? url.port,
        endpointAddress: address === endpoint ? undefined : address,
      }),
    });
  }
  const isKubespray = [...variables.keys()].some((name) => kubesprayVariables.test(name));
  if (isKubespray && !lacksNodeProxy) {
    // Without an external load balancer, kubespray runs a local proxy on every node except the
    // masters.
    const software =
      variableText('loadbalancer_apiserver_type') === 'haproxy' ? 'haproxy' : 'nginx';
    const at = fileLineOf(
      'loadbalancer_apiserver_localhost',
      'kube_version',
      'kube_network_plugin',
    );
    facts.push({ ...kubesprayProxyFact(at, software), ...(!isLocal && { isUsual: true }) });
  }
  const etcd = kubesprayEtcdSettings(variableText);
  if (etcd !== undefined) {
    facts.push({ kind: 'etcd', at: fileLineOf('etcd_deployment_type'), members: [], ...etcd });
  }
  const vip = variableText('kube_vip_address');
  if (
    vip !== undefined &&
    isOn('kube_vip_enabled') &&
    isOn('kube_vip_controlplane_enabled') !== false
  ) {
    const [usesBgp, usesArp] = [isOn('kube_vip_bgp_enabled'), isOn('kube_vip_arp_enabled')];
    if (usesBgp && usesArp)
      notes.leaveOut(fileLineOf('kube_vip_bgp_enabled').line, 'setting', 'kube_vip_bgp_enabled');
    facts.push({
      kind: 'virtual-address',
      at: fileLineOf('kube_vip_address'),
      by: 'kube-vip',
      peers: [],
      ...(usesBgp && !usesArp && { isRouted: true }),
      settings: { address: vip },
      ...kubeVipSubnet(vip, variableText('kube_vip_cidr')),
      ...omitUndefined({ interface: variableText('kube_vip_interface') }),
    });
  }
  return facts;
}

/**
 * Reads the etcd settings. Only `etcd_deployment_type: kubeadm` is `stacked`, because there each
 * API server uses only its local member. etcd as a service is used by all of them.
 */
function kubesprayEtcdSettings(
  text: (name: string) => string | undefined,
): Pick<EtcdFact, 'placement' | 'settings'> | undefined {
  const type = text('etcd_deployment_type');
  const settings = omitUndefined({
    heartbeatInterval: wholeNumber(text('etcd_heartbeat_interval')),
    electionTimeout: wholeNumber(text('etcd_election_timeout')),
    quotaBackendBytes: wholeNumber(text('etcd_quota_backend_bytes')),
    version: /^v?(3\.\d+\.\d+)$/.exec(text('etcd_version') ?? '')?.[1],
  });
  if (type === undefined && Object.keys(settings).length === 0) return undefined;
  const placement = type === 'kubeadm' ? ('stacked' as const) : ('external' as const);
  return { ...(type === undefined ? {} : { placement }), settings };
}
