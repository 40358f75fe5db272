import { commands, say } from '../../bundle/shell/step.ts';
import { command } from '../../format/shell.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { message } from '../../design/model/message.ts';
import type { OutsideBalancer } from '../../design/model/outside-balancer.ts';
import type { KubeVipEndpoint, Topology } from '../../design/model/topology.ts';
import { kubeadmFolder, onHost, retry } from '../../bundle/shell/remote.ts';
import { buildSite, urlHost } from '../../design/site/site.ts';
import type { PlanDraft } from '../draft.ts';
import { withArrivals } from '../evolve.ts';

export const kubeVipManifest = '/etc/kubernetes/manifests/kube-vip.yaml';

/**
 * Adds an API endpoint next to the existing one. VIPs of keepalived need no step, because the
 * installed files contain them.
 */
export function planAddEndpoint(
  draft: PlanDraft,
  endpoint: KubeVipEndpoint | OutsideBalancer,
  files: Topology,
): void {
  const after = withArrivals(draft.now, draft.goal, [endpoint.id]);
  const title = message({ en: 'Add {name} next to the current endpoint' }, { name: endpoint.name });
  if (endpoint.kind === 'external-lb') {
    draft.add({
      kind: 'add-endpoint',
      title,
      hosts: [],
      after,
      run: [
        say(
          {
            en: 'Give `{folder}network-team.md` to the network team. It has the settings of the load balancer. No client uses it yet.',
          },
          { folder: draft.folderOf(files) },
        ),
      ],
      check: [say({ en: 'Every master is a healthy pool member.' })],
      undo: [say({ en: 'Ask the network team to remove the virtual server and its pool.' })],
    });
    return;
  }
  if (endpoint.kind === 'cloud-lb' && endpoint.provider === 'other') {
    draft.add({
      kind: 'add-endpoint',
      title,
      hosts: [],
      after,
      run: [
        say(
          {
            en: 'The bundle has no files for this load balancer. Configure it to forward TCP {port} to port {target} on every master, with the health check HTTPS /readyz. No client uses it yet.',
          },
          { port: endpoint.port, target: after.cluster.apiServerPort },
        ),
      ],
      check: [say({ en: 'Every master is a healthy target.' })],
      undo: [say({ en: 'Remove the masters from the load balancer.' })],
    });
    return;
  }
  if (endpoint.kind === 'cloud-lb') {
    draft.add({
      kind: 'add-endpoint',
      title,
      hosts: [],
      after,
      run: [
        say(
          {
            en: '`{folder}cloud/` contains the load balancer’s Terraform files and a README that explains the values Terraform asks for. No client uses the load balancer yet.',
          },
          { folder: draft.folderOf(files) },
        ),
      ],
      check: [say({ en: 'Every master is a healthy target.' })],
      undo: [say({ en: '`terraform destroy` in the same folder.' })],
    });
    return;
  }
  const site = buildSite(indexTopology(after));
  const ready = `https://${urlHost(endpoint.address)}:${after.cluster.apiServerPort}/readyz`;
  const ask = command('curl', '-fks', ready);
  const members = new Set(endpoint.members);
  const masters = site.controlPlanes.filter(({ controlPlane }) =>
    members.has(controlPlane?.id ?? ''),
  );
  if (masters.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  draft.add({
    kind: 'add-endpoint',
    title,
    hosts: masters.map(({ host }) => host.id),
    after,
    run: [
      commands(
        ...masters.map((at) => onHost(at, `cp ${kubeadmFolder}/kube-vip.yaml ${kubeVipManifest}`)),
      ),
    ],
    check: [
      say({ en: 'Only one master shows the VIP.' }),
      commands(
        ...masters.slice(0, 1).map((at) => retry(onHost(at, `${ask} && echo`))),
        ...masters.map((at) => onHost(at, 'ip -br address')),
      ),
    ],
    undo: [commands(...masters.map((at) => onHost(at, `rm ${kubeVipManifest}`)))],
  });
}
