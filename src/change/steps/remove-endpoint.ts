import { commands, say } from '../../bundle/shell/step.ts';
import { message } from '../../design/model/message.ts';
import type { OutsideBalancer } from '../../design/model/outside-balancer.ts';
import type { KubeVipEndpoint } from '../../design/model/topology.ts';
import { kubeadmFolder, onHost } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';
import { withoutElements } from '../evolve.ts';
import { kubeVipManifest } from './add-endpoint.ts';

/**
 * Removes an API endpoint that is no longer used. VIPs of keepalived disappear with the next files.
 */
export function removeEndpoint(
  draft: PlanDraft,
  endpoint: KubeVipEndpoint | OutsideBalancer,
): void {
  const after = withoutElements(draft.now, draft.goal, [endpoint.id]);
  const title = message({ en: 'Remove the old endpoint, {name}' }, { name: endpoint.name });
  const idle = say({ en: 'First check in its metrics that no client still uses it.' });
  if (endpoint.kind === 'external-lb') {
    draft.add({
      kind: 'remove-endpoint',
      title,
      hosts: [],
      after,
      run: [idle, say({ en: 'Then ask the network team to remove its virtual server and pool.' })],
      check: [say({ en: 'The API responds under the new name.' })],
      undo: [say({ en: 'Ask the network team to create them again, with the old address.' })],
    });
    return;
  }
  if (endpoint.kind === 'cloud-lb') {
    draft.add({
      kind: 'remove-endpoint',
      title,
      hosts: [],
      after,
      run: [
        idle,
        say({
          en: 'Then run `terraform destroy` where it was created, or delete it in the provider’s console.',
        }),
      ],
      check: [say({ en: 'The API responds under the new name.' })],
      undo: [
        say({
          en: 'Create it again from the files of the old design. It may get another address.',
        }),
      ],
    });
    return;
  }
  const masters = draft.site.controlPlanes.filter(({ controlPlane }) =>
    endpoint.members.includes(controlPlane?.id ?? ''),
  );
  if (masters.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  draft.add({
    kind: 'remove-endpoint',
    title,
    hosts: masters.map(({ host }) => host.id),
    after,
    run: [commands(...masters.map((at) => onHost(at, `rm ${kubeVipManifest}`)))],
    check: [
      say({ en: 'No master shows the old VIP.' }),
      commands(...masters.map((at) => onHost(at, 'ip -br address'))),
    ],
    undo: [
      commands(
        ...masters.map((at) => onHost(at, `cp ${kubeadmFolder}/kube-vip.yaml ${kubeVipManifest}`)),
      ),
    ],
  });
}
