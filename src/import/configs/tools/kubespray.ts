import { registryOf } from '../../../design/model/kubeadm-fields.ts';
import type { Variables } from './ansible-inventory.ts';
import type { EtcdFact, Fact, FileLine, ProxyAnswers } from '../facts.ts';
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

/** The port is that of the API servers. */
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

/** Returns the cluster settings from kubespray's variables. */
export function kubesprayFacts(variables: Variables, file: string, notes: FileNotes): Fact[] {
  // Kubespray's own guide sets one variable to another. Its playbooks are not followed.
  const filled = (given: string | undefined): string | undefined => {
    const [, other] = /^\{\{ ?(\w+) ?\}\}$/.exec(given ?? '') ?? [];
    const value = other === undefined ? given : variables.get(other)?.text();
    return value === undefined || hasPlaceholder(value) ? undefined : value;
  };
  const text = (name: string): string | undefined => filled(variables.get(name)?.text());
  const placeOf = (...names: string[]): FileLine => {
    const lines = names.flatMap((name) => variables.get(name)?.line ?? []);
    return { file, line: lines[0] ?? 1 };
  };
  const networks = (...names: string[]): string[] | undefined => {
    const found = names.flatMap((name) => subnetsOf(text(name)) ?? []);
    return found.length === 0 ? undefined : found;
  };
  // Every inventory has networks of both families, and says which of them are used.
  const isOn = (name: string): boolean | undefined => {
    const value = text(name)?.toLowerCase();
    return value === undefined ? undefined : ['true', 'yes', 'on'].includes(value);
  };
  const usesIpv6 = isOn('ipv6_stack') ?? isOn('enable_dual_stack_networks');
  const families = [
    ...(isOn('ipv4_stack') === false ? [] : ['']),
    ...(usesIpv6 === false ? [] : ['_ipv6']),
  ];
  const balancer = variables.get('loadbalancer_apiserver');
  const url = readAddressPort((text('kube_apiserver_endpoint') ?? '').replace(/(?<!\/)\/+$/, ''));
  const written = balancer?.at('address')?.text();
  const address = filled(written);
  // With kube-vip, another file of the inventory gives the address.
  if (written !== undefined && address === undefined && !written.includes('kube_vip_address'))
    notes.leaveOut(balancer?.line ?? 1, 'value', 'loadbalancer_apiserver');
  for (const [name, known] of Object.entries(modes))
    if (!known.test(text(name) ?? '')) notes.leaveOut(placeOf(name).line, 'setting', name);
  const endpoint =
    text('apiserver_loadbalancer_domain_name') ?? (url.host === '' ? address : url.host);
  const settings = omitUndefined({
    kubernetesVersion: readKubernetesVersion(text('kube_version')),
    dnsDomain: text('dns_domain') ?? text('cluster_name'),
    podSubnets: networks(...families.map((family) => `kube_pods_subnet${family}`)),
    serviceSubnets: networks(...families.map((family) => `kube_service_addresses${family}`)),
    apiServerPort: readPort(text('kube_apiserver_port')),
    endpoint,
    imageRegistry: registryOf(text('kube_image_repo')),
    httpProxy: text('https_proxy') || text('http_proxy') || undefined,
    noProxy: subnetsOf(text('additional_no_proxy') ?? text('no_proxy')),
  });
  const hasIpv6 = networks('kube_pods_subnet_ipv6', 'kube_service_addresses_ipv6') !== undefined;
  const facts: Fact[] = [];
  if (Object.keys(settings).length > 0 || usesIpv6 === true) {
    facts.push({
      kind: 'cluster',
      at: placeOf('loadbalancer_apiserver', 'kube_version', 'kube_pods_subnet'),
      settings,
      ...(usesIpv6 === true ? { ipv6: 'on' } : hasIpv6 && { ipv6: 'if-on' }),
      ...omitUndefined({
        endpointPort: readPort(filled(balancer?.at('port')?.text())) ?? url.port,
        endpointAddress: address === endpoint ? undefined : address,
      }),
    });
  }
  const isLocal = text('loadbalancer_apiserver_localhost')?.toLowerCase();
  const isKubespray = [...variables.keys()].some((name) => kubesprayVariables.test(name));
  if (isKubespray && isLocal !== 'false' && balancer === undefined) {
    // Every node except the masters has its own proxy.
    const software = text('loadbalancer_apiserver_type') === 'haproxy' ? 'haproxy' : 'nginx';
    facts.push({
      kind: 'proxy',
      at: placeOf('loadbalancer_apiserver_localhost', 'kube_version', 'kube_network_plugin'),
      ...(isLocal !== 'true' && { isUsual: true }),
      ...localProxies[software],
      boundTo: ['127.0.0.1'],
      backends: [],
    });
  }
  const etcd = etcdOf(text);
  if (etcd !== undefined) {
    facts.push({ kind: 'etcd', at: placeOf('etcd_deployment_type'), members: [], ...etcd });
  }
  const vip = text('kube_vip_address');
  if (
    vip !== undefined &&
    isOn('kube_vip_enabled') &&
    isOn('kube_vip_controlplane_enabled') !== false
  ) {
    const [usesBgp, usesArp] = [isOn('kube_vip_bgp_enabled'), isOn('kube_vip_arp_enabled')];
    if (usesBgp && usesArp)
      notes.leaveOut(placeOf('kube_vip_bgp_enabled').line, 'setting', 'kube_vip_bgp_enabled');
    facts.push({
      kind: 'virtual-address',
      at: placeOf('kube_vip_address'),
      by: 'kube-vip',
      peers: [],
      ...(usesBgp && !usesArp && { isRouted: true }),
      settings: { address: vip },
      ...omitUndefined({ interface: text('kube_vip_interface') }),
    });
  }
  return facts;
}

/**
 * All API servers use an etcd that runs as a service. An etcd in a static pod is only used by the
 * API server on the same host.
 */
function etcdOf(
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
