import { parseCidr, type IpFamily } from '../../design/model/ip.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { command } from '../../format/shell.ts';
import { plainText } from '../../format/text.ts';

/** Whether the runbook installs Flannel. It needs an IPv4 network. */
export function installsFlannel({ podNetwork = '', podSubnets }: Cluster): boolean {
  return plainText(podNetwork) === '' && flannelNetwork(podSubnets) !== undefined;
}

/**
 * The command that puts the pod network into Flannel's manifest, empty for the one that it has.
 * Undefined without an IPv4 network. Source: flannel-io/flannel, Documentation/configuration.md.
 */
export function flannelNetwork(podSubnets: readonly string[]): string | undefined {
  const of = (family: IpFamily): string | undefined =>
    podSubnets.find((subnet) => parseCidr(subnet)?.family === family)?.trim();
  const [four, six] = [of('IPv4'), of('IPv6')];
  if (four === undefined) return undefined;
  const present = '"Network": "10.244.0.0/16"';
  const dual = six === undefined ? '' : `, "EnableIPv6": true, "IPv6Network": "${six}"`;
  const wanted = `"Network": "${four}"${dual}`;
  return wanted === present ? '' : `${command('sed', `s#${present}#${wanted}#`)} | `;
}
