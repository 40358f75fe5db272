import { flowPorts } from '../../design/graph/flows.ts';
import { vipMembers } from '../../design/graph/topology-index.ts';
import { ipFamily, parseCidr } from '../../design/model/ip.ts';
import { networkPluginPorts } from '../../design/site/network-plugin.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { sh, shellComments } from '../../format/shell.ts';
import type { ExportContext } from '../exporter.ts';
import { furtherPortsOn } from '../load-balancer/further-ports.ts';
import { printInterfaceWith } from './find-interface.ts';

/** What install.sh sets up on the host. */
interface Installed {
  readonly loadBalancer: string | undefined;
  readonly keepalived: boolean;
  readonly etcd: boolean;
  readonly kubernetes: boolean;
}

/**
 * Lines of install.sh that allow the traffic of the cluster in firewalld or ufw, if one is active.
 * The bundle's own rules limit etcd and VRRP to their peers. A design without these rules may rely on
 * firewalld or ufw for that, so nothing is opened there.
 */
export function openSystemFirewall(
  context: ExportContext,
  at: SiteHost,
  installed: Installed,
): string[] {
  const { cluster, network } = context.index.topology;
  if (network.hostFirewall === false || at.address === undefined) return [];
  const ports = portsOf(context, at, installed);
  if (ports.length === 0) return [];
  const pods = installed.kubernetes
    ? cluster.podSubnets.flatMap((subnet) => parseCidr(subnet)?.text ?? []).map(sh)
    : [];
  return [
    ...shellComments(
      'firewalld and ufw drop what they do not allow, also between pods. They stay on, and the ports open for the interfaces of the design.',
    ),
    `devices() { { ${printInterfaceWith('"$address"')}; echo "\${interface:-}"; } | sort -u; }`,
    'if firewall-cmd --state >/dev/null 2>&1; then',
    '    # For now and for the next boot. A reload would remove rules that others have added.',
    '    allow_in() { run firewall-cmd -q --zone "$@"; run firewall-cmd -q --permanent --zone "$@"; }',
    '    for device in $(devices); do',
    '        zone=$(firewall-cmd --get-zone-of-interface "$device" 2>/dev/null) || zone=$(firewall-cmd --get-default-zone)',
    `        allow_in "$zone" ${ports.map((port) => `--add-port=${port}`).join(' ')}`,
    ...(installed.keepalived ? ['        allow_in "$zone" --add-protocol=112'] : []),
    '    done',
    ...pods.map((subnet) => `    allow_in trusted --add-source=${subnet}`),
    'elif LC_ALL=C ufw status 2>/dev/null | grep -q "^Status: active"; then',
    '    for device in $(devices); do',
    ...ports.map(
      (port) => `        run ufw allow in on "$device" to any port ${port.replace('/', ' proto ')}`,
    ),
    '    done',
    ...(installed.keepalived ? vrrpInUfw(context, at) : []),
    ...pods.flatMap((subnet) =>
      ['allow from', 'route allow from', 'route allow to'].map(
        (rule) => `    run ufw ${rule} ${subnet}`,
      ),
    ),
    'fi',
  ];
}

function portsOf(context: ExportContext, at: SiteHost, installed: Installed): string[] {
  const { cluster } = context.index.topology;
  const isMaster = installed.kubernetes && at.controlPlane !== undefined;
  const tcp = [
    ...(installed.loadBalancer === undefined || at.loadBalancer === undefined
      ? []
      : [at.loadBalancer, ...furtherPortsOn(context, at)].map(({ port }) => port)),
    ...(isMaster ? [cluster.apiServerPort] : []),
    ...(installed.etcd || (isMaster && at.etcd !== undefined)
      ? [flowPorts.etcdClients, flowPorts.etcdPeers]
      : []),
    ...(installed.kubernetes ? [flowPorts.kubelet] : []),
  ];
  const ofPlugin = installed.kubernetes ? networkPluginPorts(cluster) : [];
  return [
    ...new Set([
      ...tcp.map((port) => `${port}/tcp`),
      ...ofPlugin.map(({ port, protocol }) => `${port}/${protocol}`),
    ]),
  ];
}

function vrrpInUfw({ index, site }: ExportContext, at: SiteHost): string[] {
  const rules = (index.vipsOf.get(at.loadBalancer?.id ?? '') ?? []).flatMap((vip) => {
    if (!vip.unicast) return `to ${ipFamily(vip.address) === 'IPv6' ? 'ff02::12' : '224.0.0.18'}`;
    return vipMembers(index, vip)
      .flatMap(({ host }) =>
        host === at.host.id ? [] : (site.hostById.get(host)?.addresses ?? []),
      )
      .map((peer) => `from ${sh(peer)}`);
  });
  return [
    '    # Not every ufw knows the protocol VRRP, so these rules name only its addresses.',
    ...Array.from(new Set(rules), (rule) => `    run ufw allow ${rule}`),
  ];
}
