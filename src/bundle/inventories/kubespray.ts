import { usualAccess, type Access } from '../../design/site/access.ts';
import { hostFiles } from './host-files.ts';
import { sh } from '../../format/shell.ts';
import { printYaml, YamlMapping, type YamlEntry, type YamlValue } from '../../format/yaml.ts';
import { canonicalIp, parseCidr, type Cidr, type IpFamily } from '../../design/model/network/ip.ts';
import { kubeVipLeaseOf } from '../../design/model/default-timers.ts';
import { etcdSettings } from '../etcd/settings.ts';
import type { BundleFile, ExportContext, Exporter } from '../exporter.ts';
import { apiServerSans } from '../../design/site/cert-sans.ts';
import { interfaceOf } from '../load-balancer/keepalived.ts';
import { namedPluginOf } from '../../design/site/network-plugin.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { parseNoProxyEntry, proxyUrl, proxyVariables } from '../../design/site/proxy.ts';
import { addressInFamily, urlHost } from '../../design/site/site.ts';
import {
  inventoryHeading,
  inventoryLimits,
  missingHostNotes,
  inventoryHostGroups,
  missingInventoryResult,
  type NodeGroups,
  type ToolNode,
} from './node-groups.ts';
import { kubernetesRelease } from '../../design/site/kubernetes-release.ts';

// Source of `etcd_deployment_type`: kubernetes-sigs/kubespray, docs/operations/etcd.md.

const folder = 'tools/kubespray/inventory';

/**
 * Writes a Kubespray inventory and its group variables. Values are only addresses, networks,
 * numbers and slugs, never free user text, because Ansible evaluates them as Jinja templates.
 * Source: Kubespray's docs/ansible/inventory.md, vars.md, docs/operations/ha-mode.md, etcd.md,
 * docs/ingress/kube-vip.md and roles/kubespray_defaults.
 */
export const kubesprayExporter: Exporter = {
  id: 'kubespray',
  title: { en: 'kubespray inventory' },
  export: (context) => {
    const groups = inventoryHostGroups(context);
    if (groups === undefined) return missingInventoryResult(context, hostFiles.kubespray);
    const yamlFile = (
      path: string,
      entries: readonly YamlEntry[],
      heading: readonly string[] = [],
    ): BundleFile => ({
      path: `${folder}/${path}`,
      content: printYaml([
        { heading: [context.header, ...heading], value: new YamlMapping(entries) },
      ]),
      mode: 0o644,
      syntax: 'yaml',
    });
    return {
      files: [
        yamlFile(
          'hosts.yaml',
          inventoryEntries(context, groups),
          inventoryHeading('kubespray', context),
        ),
        yamlFile('group_vars/all/all.yml', allHostsVariables(context)),
        yamlFile('group_vars/all/etcd.yml', etcdVariables(groups)),
        yamlFile('group_vars/k8s_cluster/k8s-cluster.yml', clusterVariables(context)),
      ],
      notes: missingHostNotes(context, hostFiles.kubespray),
      limits: inventoryLimits('kubespray', context, groups),
    };
  },
};

function inventoryEntries(
  { site }: ExportContext,
  { nodes, controlPlanes, workers, etcd }: NodeGroups,
): YamlEntry[] {
  const memberNames = new Map(etcd.map(({ node, name }) => [node, name]));
  const kubernetes = new Set([...controlPlanes, ...workers]);
  const hostGroup = (hosts: readonly ToolNode[]): YamlValue => ({
    hosts: new YamlMapping(hosts.map(({ name }) => ({ key: name, value: {} }))),
  });
  return [
    {
      key: 'all',
      value: {
        hosts: new YamlMapping(
          nodes.map((node) => ({
            key: node.name,
            value: ansibleHostVariables(node, memberNames.get(node), kubernetes.has(node)),
          })),
        ),
        vars: ansibleSshVariables(site.access),
        children: {
          kube_control_plane: hostGroup(controlPlanes),
          kube_node: hostGroup(workers),
          etcd: hostGroup(etcd.map(({ node }) => node)),
          k8s_cluster: { children: { kube_control_plane: {}, kube_node: {} } },
        },
      },
    },
  ];
}

/**
 * Returns the Ansible ssh variables that differ from the defaults. `user` and `jumpHost` cannot
 * inject a Jinja template, because the schema allows no braces in them.
 */
export function ansibleSshVariables({
  user,
  port,
  jumpHost,
}: Access): Record<string, YamlValue | undefined> | undefined {
  const variables = {
    ansible_user: user === usualAccess.sshUser ? undefined : user,
    ansible_port: port === usualAccess.sshPort ? undefined : port,
    ansible_ssh_common_args: jumpHost === undefined ? undefined : `-J ${sh(jumpHost)}`,
  };
  return Object.values(variables).every((value) => value === undefined) ? undefined : variables;
}

function ansibleHostVariables(
  { at, address, labels }: ToolNode,
  memberName: string | undefined,
  isNode: boolean,
): YamlValue {
  const ipv4 = addressInFamily(at, 'IPv4');
  return {
    ansible_host: address,
    ip: ipv4,
    access_ip: ipv4,
    ip6: addressInFamily(at, 'IPv6'),
    etcd_member_name: memberName,
    node_labels: isNode && Object.keys(labels).length > 0 ? labels : undefined,
  };
}

/** Returns the variables for `all.yml`, which also apply to etcd hosts that are not nodes. */
function allHostsVariables(context: ExportContext): YamlEntry[] {
  const { topology } = context.index;
  const usesFamily = (family: IpFamily): boolean =>
    firstCidrOf(topology.cluster.podSubnets, family) !== undefined;
  return [
    { key: 'ipv4_stack', value: usesFamily('IPv4') || !usesFamily('IPv6') },
    { key: 'ipv6_stack', value: usesFamily('IPv6') },
    { key: 'kube_apiserver_port', value: topology.cluster.apiServerPort },
    ...endpointVariables(context),
    ...httpProxyVariables(context),
  ];
}

/**
 * Returns the HTTP proxy variables. Kubespray adds the cluster's hosts and networks to `no_proxy`
 * itself, but that task fails if `loadbalancer_apiserver` has no address (roles/network_facts).
 */
function httpProxyVariables(context: ExportContext): YamlEntry[] {
  const { index, site } = context;
  const { httpProxy = '', noProxy = [] } = index.topology.cluster;
  const url = proxyUrl(httpProxy);
  if (url === undefined) return [];
  const exceptions = noProxy.flatMap((each) => parseNoProxyEntry(each) ?? []);
  const hosts = site.hosts.flatMap(({ name, addresses }) => [name, ...addresses]);
  const own = proxyVariables(index, site).find(({ name }) => name === 'no_proxy')?.value ?? '';
  return [
    { key: 'http_proxy', value: url },
    { key: 'https_proxy', value: url },
    hasBalancerInFront(context) && balancerAddress(context) === undefined
      ? {
          key: 'no_proxy',
          value: [...new Set(['127.0.0.1', ...own.split(','), ...hosts])].join(','),
        }
      : { key: 'additional_no_proxy', value: exceptions.join(',') || undefined },
  ];
}

/** Whether the inventory has `loadbalancer_apiserver`, instead of Kubespray's proxy on each node. */
function hasBalancerInFront({ site }: ExportContext): boolean {
  const { host, endpoint } = site.endpoint;
  if (host === undefined) return false;
  if (endpoint === undefined) return site.loadBalancers.length > 0;
  return endpoint.kind !== 'direct' && endpoint.kind !== 'node-proxy';
}

function balancerAddress({ site: { endpoint } }: ExportContext): string | undefined {
  return endpoint.endpoint?.kind === 'dns' ? undefined : endpoint.addresses[0];
}

/**
 * Returns the variables for the API endpoint: a load balancer in front of the masters, or
 * Kubespray's proxy on each node.
 */
function endpointVariables(context: ExportContext): YamlEntry[] {
  const { host, port, endpoint: drawn } = context.site.endpoint;
  if (drawn?.kind === 'node-proxy') {
    return [
      { key: 'loadbalancer_apiserver_localhost', value: true },
      { key: 'loadbalancer_apiserver_type', value: drawn.software },
    ];
  }
  if (host === undefined || !hasBalancerInFront(context)) {
    return [
      {
        key: 'loadbalancer_apiserver_localhost',
        value: true,
        comment:
          'No load balancer is in front of all masters, so kubespray runs a proxy on each other node.',
      },
    ];
  }
  const url = `https://${urlHost(host)}:${port}`;
  return [
    {
      key: 'apiserver_loadbalancer_domain_name',
      value: host,
      comment: 'Every host must be able to resolve the name before kubespray runs.',
    },
    {
      key: 'loadbalancer_apiserver',
      value: { address: balancerAddress(context), port },
      comment: `If your kubespray reports these two as removed, use kube_apiserver_endpoint: ${url} instead.`,
    },
    { key: 'loadbalancer_apiserver_localhost', value: false },
  ];
}

function etcdVariables({ placement, cluster }: NodeGroups): YamlEntry[] {
  const settings = cluster && etcdSettings(cluster);
  return [
    placement === 'stacked'
      ? {
          key: 'etcd_deployment_type',
          value: 'kubeadm',
          comment:
            'A static pod on each master, as in the design. Only for new clusters. With “host”, etcd is a service and each kube-apiserver uses all members.',
        }
      : {
          key: 'etcd_deployment_type',
          value: 'host',
          comment: 'A service. The etcd version depends on the kubespray version.',
        },
    {
      key: 'etcd_heartbeat_interval',
      value: settings && String(settings.heartbeatInterval),
      comment: 'Milliseconds.',
    },
    { key: 'etcd_election_timeout', value: settings && String(settings.electionTimeout) },
    {
      key: 'etcd_quota_backend_bytes',
      value:
        settings === undefined || settings.quotaBackendBytes === 0
          ? undefined
          : String(settings.quotaBackendBytes),
    },
  ];
}

function clusterVariables(context: ExportContext): YamlEntry[] {
  const { cluster } = context.index.topology;
  const podCidr = (family: IpFamily): Cidr | undefined => firstCidrOf(cluster.podSubnets, family);
  const serviceCidr = (family: IpFamily): string | undefined =>
    firstCidrOf(cluster.serviceSubnets, family)?.text;
  return [
    {
      key: 'kube_version',
      value: kubernetesRelease(cluster).tag.slice(1),
      comment: 'Without the “v” since kubespray 2.28.',
    },
    { key: 'cluster_name', value: dnsName(cluster.dnsDomain) ?? 'cluster.local' },
    { key: 'kube_network_plugin', value: namedPluginOf(cluster) },
    // Kubespray requires `kube_owner: root` for Cilium, see its docs/CNI/cilium.md.
    { key: 'kube_owner', value: namedPluginOf(cluster) === 'cilium' ? 'root' : undefined },
    { key: 'kube_service_addresses', value: serviceCidr('IPv4') },
    { key: 'kube_pods_subnet', value: podCidr('IPv4')?.text },
    { key: 'kube_network_node_prefix', value: nodeCidrPrefixLength(podCidr('IPv4')) },
    { key: 'kube_service_addresses_ipv6', value: serviceCidr('IPv6') },
    { key: 'kube_pods_subnet_ipv6', value: podCidr('IPv6')?.text },
    { key: 'kube_network_node_prefix_ipv6', value: nodeCidrPrefixLength(podCidr('IPv6')) },
    { key: 'supplementary_addresses_in_ssl_keys', value: apiServerSans(context) },
    ...kubeVipVariables(context),
  ];
}

/** Returns the first valid CIDR in `texts` with the given IP family. */
function firstCidrOf(texts: readonly string[], family: IpFamily): Cidr | undefined {
  return texts.flatMap((text) => parseCidr(text) ?? []).find((cidr) => cidr.family === family);
}

/**
 * Returns the prefix length of each node's pod subnet: the default of kube-controller-manager,
 * within its limits (at most 16 bits longer than the network), or 120 for the small IPv6 networks
 * of kubespray.
 */
function nodeCidrPrefixLength(pods: Cidr | undefined): number | undefined {
  if (pods === undefined) return undefined;
  const usual = pods.family === 'IPv4' ? 24 : pods.prefixLength <= 64 ? 64 : 120;
  return Math.min(Math.max(usual, pods.prefixLength), pods.prefixLength + 16);
}

function kubeVipVariables({ index, site }: ExportContext): YamlEntry[] {
  const drawn = site.endpoint.endpoint;
  const address = drawn?.kind === 'kube-vip' ? canonicalIp(drawn.address) : undefined;
  if (address === undefined) return [];
  const devices = new Set(site.controlPlanes.map(interfaceOf));
  const [device] = devices;
  const lease = kubeVipLeaseOf(index.topology);
  return [
    { key: 'kube_vip_enabled', value: true },
    { key: 'kube_vip_controlplane_enabled', value: true },
    { key: 'kube_vip_arp_enabled', value: true },
    { key: 'kube_vip_address', value: address },
    // An IPv6 VIP needs /128. The default, /32, would cover a huge IPv6 range.
    { key: 'kube_vip_cidr', value: address.includes(':') ? 128 : undefined },
    { key: 'kube_vip_interface', value: devices.size === 1 ? device : undefined },
    { key: 'kube_vip_leaseduration', value: lease.duration },
    { key: 'kube_vip_renewdeadline', value: lease.renewDeadline },
    { key: 'kube_vip_retryperiod', value: lease.retryPeriod },
    { key: 'kube_proxy_strict_arp', value: true, comment: 'Required by kube-vip.' },
  ];
}
