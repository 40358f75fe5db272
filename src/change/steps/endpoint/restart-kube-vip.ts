import { kubeVipFile } from '../../../bundle/kubernetes/kube-vip.ts';
import { kubeVipManifest, onAll, onHost, retryCommand } from '../../../bundle/shell/remote.ts';
import { vipsWithHolders, waitForVipHolders } from '../../../bundle/procedures/balancers.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingMasters } from '../../cluster-state/living-hosts.ts';
import { kubeVipSettings } from '../../compare/program-settings.ts';

const runningIds = 'crictl ps --quiet --name "^kube-vip$"';

/** Starts kube-vip from its new manifest, for example with another network interface. */
export function restartKubeVip(draft: PlanDraft): void {
  const masters = livingMasters(draft).filter(
    ({ host }) =>
      kubeVipFile in draft.installed.filesOn(host.id) &&
      draft.installed.needsRestart('kube-vip', host.id, kubeVipSettings),
  );
  if (masters.length === 0) return;
  const hosts = masters.map(({ host }) => host.id);
  const isHeld = vipsWithHolders(draft.index, draft.site)
    .filter(({ holders }) => holders.some(({ host }) => hosts.includes(host.id)))
    .map((each) => waitForVipHolders(1, each));
  draft.installed.recordStart('kube-vip', hosts);
  draft.add({
    kind: 'restart-kube-vip',
    title: message({ en: 'Restart kube-vip with its new settings' }),
    hosts,
    run: [
      stepText({
        en: 'Restart kube-vip on one master at a time, and wait until it is running again. If that master holds the VIP, clients have to wait a few seconds until a master takes it over.',
      }),
      stepCommands(
        ...masters.flatMap((at) => [
          retryCommand(
            onHost(at, `rm -f ${kubeVipManifest} && ids=$(${runningIds}) && [ -z "$ids" ]`),
          ),
          onHost(at, `cp ${kubeVipFile} ${kubeVipManifest}`),
          // Waits until kube-vip runs again. Otherwise a missing image would stop it on one master
          // after the other.
          retryCommand(onHost(at, `${runningIds} | grep .`)),
          ...isHeld,
        ]),
      ),
    ],
    check: [
      stepText({ en: 'Every master has the new manifest, and exactly one master has the VIP.' }),
      stepCommands(onAll(masters, `cmp ${kubeVipFile} ${kubeVipManifest}`), ...isHeld),
    ],
    undo: [
      stepText(
        { en: 'Copy `{file}` to `{manifest}` on these masters.' },
        {
          file: draft.filesOf(draft.installed.designOn(hosts[0] ?? '')).saved + kubeVipFile,
          manifest: kubeVipManifest,
        },
      ),
    ],
  });
}
