import { isDistribution } from '../../design/model/control-plane/installer.ts';
import { parseCidr, type IpFamily } from '../../design/model/network/ip.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { registryForAllImages } from '../../design/site/images.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { pluginChartVersions } from '../../design/model/releases/installers.ts';
import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import { YamlMapping, type YamlEntry, type YamlValue } from '../../format/yaml.ts';
import type { ExportContext } from '../exporter.ts';
import { chartRepositories, chartImageRegistry } from '../../design/site/network-plugin.ts';

/** A network plugin that a person installs with Helm. */
export interface PluginChart {
  readonly path: string;
  readonly values: (context: ExportContext) => YamlValue;
  /**
   * Returns a command that reads the values from its input.
   * @param variables the assignments that Helm and kubectl need, such as `KUBECONFIG=…`
   */
  readonly install: (variables: string) => string;
  /** What the operator must first change on the nodes. */
  readonly preparation?: Localized;
}

const { cilium, calico } = chartRepositories;

/**
 * The Helm charts of Cilium and Calico. From Calico 3.32 on, the CRDs have their own chart.
 * Sources: cilium/cilium, Documentation/network/concepts/ipam, and projectcalico/calico,
 * charts/tigera-operator/values.yaml.
 */
export const pluginCharts: Readonly<Record<'cilium' | 'calico', PluginChart>> = {
  cilium: {
    path: 'pod-network/cilium-values.yaml',
    values: ciliumValues,
    install: (variables) =>
      `${variables} helm upgrade --install cilium cilium --repo ${cilium} --version ${pluginChartVersions.cilium} -n kube-system -f -`,
  },
  calico: {
    path: 'pod-network/calico-values.yaml',
    values: calicoValues,
    // Source: Calico, “System requirements”.
    preparation: {
      en: 'Calico conflicts with firewalld and NetworkManager, which RHEL, Rocky and Alma run by default. On each such node, turn firewalld off, and list `cali*`, `tunl*` and `vxlan*.calico` in NetworkManager’s `unmanaged-devices`.',
    },
    install: (variables) =>
      `helm template calico-crds crd.projectcalico.org.v1 --repo ${calico} --version ${pluginChartVersions.calico} | ${variables} kubectl apply --server-side -f - && ` +
      `${variables} helm upgrade --install calico tigera-operator --repo ${calico} --version ${pluginChartVersions.calico} -n tigera-operator --create-namespace -f -`,
  },
};

/** What the operator must do before Helm runs, if the design has its own image registry. */
export function chartRegistryTask(cluster: Cluster, { path }: PluginChart): Message[] {
  const registry = registryForAllImages(cluster);
  const text = {
    en: 'The chart pulls its images from {source}. To use {registry} instead, first copy the images there and enter that registry in {path}.',
  };
  return registry === undefined
    ? []
    : [
        message(text, {
          source: chartImageRegistry,
          registry: inlineCode(registry),
          path: inlineCode(path),
        }),
      ];
}

const podSubnetsOf = ({ index }: ExportContext) =>
  index.topology.cluster.podSubnets.flatMap((subnet) => parseCidr(subnet) ?? []);

const hasPodFamily = (context: ExportContext, wanted: IpFamily): boolean =>
  podSubnetsOf(context).some(({ family }) => family === wanted);

/**
 * Extra Cilium values for Talos, which lets no pod load kernel modules, and mounts the cgroups
 * itself. Source: Talos, hack/test/e2e.sh.
 */
const ciliumOnTalos: readonly YamlEntry[] = [
  {
    key: 'securityContext',
    value: {
      capabilities: {
        ciliumAgent:
          'CHOWN KILL NET_ADMIN NET_RAW IPC_LOCK SYS_ADMIN SYS_RESOURCE DAC_OVERRIDE FOWNER SETGID SETUID'.split(
            ' ',
          ),
        cleanCiliumState: ['NET_ADMIN', 'SYS_ADMIN', 'SYS_RESOURCE'],
      },
    },
    comment: 'Without SYS_MODULE, which Talos gives to no pod.',
  },
  { key: 'cgroup', value: { autoMount: { enabled: false }, hostRoot: '/sys/fs/cgroup' } },
];

function ciliumValues(context: ExportContext): YamlValue {
  const { host, port } = context.site.endpoint;
  const subnets = podSubnetsOf(context).map(({ text }) => text);
  const { installer } = context.index.topology.cluster;
  const endpoint = [
    {
      key: 'k8sServiceHost',
      value: host,
      comment: 'The API endpoint, so that Cilium does not depend on one master.',
    },
    { key: 'k8sServicePort', value: port },
  ];
  return new YamlMapping([
    // On k3s, RKE2, Talos and k0s, nodes must work while the API endpoint is down, so Cilium uses
    // the Service “kubernetes” instead.
    ...(isDistribution(installer) ? [] : endpoint),
    {
      key: 'ipam',
      value: { mode: 'kubernetes' },
      comment: `Each node uses its part of ${subnets.join(' and ')}. By default, Cilium would take 10.0.0.0/8.`,
    },
    { key: 'ipv4', value: { enabled: hasPodFamily(context, 'IPv4') } },
    { key: 'ipv6', value: { enabled: hasPodFamily(context, 'IPv6') } },
    { key: 'routingMode', value: 'tunnel' },
    { key: 'tunnelProtocol', value: 'vxlan' },
    ...(installer === 'talos' ? ciliumOnTalos : []),
  ]);
}

function calicoValues(context: ExportContext): YamlValue {
  const { endpoint, addresses, port } = context.site.endpoint;
  const { installer } = context.index.topology.cluster;
  // Gives Calico the VIP instead of the DNS name, because pods do not read their node's /etc/hosts.
  // Without a VIP, Calico reaches all masters through the Service “kubernetes”.
  const host =
    endpoint !== undefined && hasHolders(endpoint) && !isDistribution(installer)
      ? addresses[0]
      : undefined;
  const ofNode = { kubernetes: 'NodeInternalIP' };
  return {
    ...(host !== undefined && { kubernetesServiceEndpoint: { host, port: String(port) } }),
    installation: {
      // Turns FlexVolume off on Talos, whose /usr is read-only. The settings for Talos and k3s come
      // from their guides to Calico.
      ...(installer === 'talos' && { flexVolumePath: 'None' }),
      calicoNetwork: {
        ...(installer === 'talos' && { linuxDataplane: 'Nftables' }),
        ...(installer === 'k3s' && { containerIPForwarding: 'Enabled' }),
        bgp: 'Disabled',
        ipPools: podSubnetsOf(context).map(({ text }) => ({
          cidr: text,
          encapsulation: 'VXLAN',
          natOutgoing: 'Enabled',
        })),
        ...(hasPodFamily(context, 'IPv4') && { nodeAddressAutodetectionV4: ofNode }),
        ...(hasPodFamily(context, 'IPv6') && { nodeAddressAutodetectionV6: ofNode }),
      },
    },
  };
}
