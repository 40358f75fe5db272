/** The README's steps for `selfAccess: hosts-file` with installers whose files do not set it up. */
import { impliedProxyOf } from '../../design/graph/installer-proxy.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { mastersBypassBalancer } from '../../design/model/load-balancing/hairpin.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { isOutsideBalancer } from '../../design/model/schema/endpoint-traits.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { sshToHost, stepOnComputer } from '../config-files/placed-steps.ts';
import type { ExportContext } from '../exporter.ts';
import type { ReadmeStep } from '../documents/readme-step.ts';

const texts = localizedTexts({
  title: 'Point the masters to their own API server',
  first:
    'Make {hosts} resolve {name} to its own address, because a master cannot rely on reaching itself through the load balancer. You will do the same on the other masters later, because they must join through the load balancer first.',
  others: 'Now that {hosts} {count|has|have} joined, make the same change to `/etc/hosts` there.',
  added:
    'The commands print nothing. They add one line at the top of `/etc/hosts`. If cloud-init manages that file, turn off `manage_etc_hosts`, or the line will be lost at the next boot.',
  noLogin: 'If SSH fails, check the host’s address in the design, and your SSH key.',
});

/** Returns the step for the first master, before the installer runs, or for the others, after it. */
export function ownApiSteps({ index, site }: ExportContext, who: 'first' | 'others'): ReadmeStep[] {
  const { cluster } = index.topology;
  const { endpoint, host = '' } = site.endpoint;
  const name = dnsName(host);
  // With a proxy of the installer, the programs on a master do not use the endpoint.
  if (isPlainKubeadm(cluster) || impliedProxyOf(index) !== undefined) return [];
  if (!isOutsideBalancer(endpoint) || !mastersBypassBalancer(cluster, endpoint)) return [];
  const masters = who === 'first' ? site.controlPlanes.slice(0, 1) : site.controlPlanes.slice(1);
  const lines = masters.flatMap((at) => {
    const entry = `${at.address} ${name}`;
    // The line comes first, because KubeKey appends one with the load balancer's address.
    const add = `grep -qxF '${entry}' /etc/hosts || sed -i '1i ${entry}' /etc/hosts`;
    return at.address === undefined ? [] : sshToHost(at, add);
  });
  if (name === undefined || lines.length === 0) return [];
  const hosts = masters.map((at) => inlineCode(at.name));
  const text = message(texts[who], { hosts, count: hosts.length, name: inlineCode(name) });
  const notes = { title: texts.title, text, expected: texts.added, ifFails: texts.noLogin };
  return [stepOnComputer(notes, ...lines)];
}
