import { downloadCommand } from '../../../bundle/shell/downloading.ts';
import { nodePackagesPath, sourceFiles } from '../../../bundle/shell/package-source.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { mirrorUrl, stablePackagesUrl } from '../../../design/site/package-source.ts';
import { proxyVariables, usesHttpProxy } from '../../../design/site/proxy.ts';
import { onAll, pipeStdinToHosts } from '../../../bundle/shell/remote.ts';
import { exportVariables, command } from '../../../format/shell.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingNodes } from '../../cluster-state/living-hosts.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { hasSettingChanged } from '../../compare/setting-treatments.ts';

export const packagesUrlOf = ({ cluster }: Topology): string =>
  stablePackagesUrl(mirrorUrl(cluster.packageSource ?? ''));

export function packageSourceDiffers(from: Topology, to: Topology): boolean {
  return packagesUrlOf(from) !== packagesUrlOf(to);
}

export function httpProxyDiffers(from: Topology, to: Topology): boolean {
  return (['httpProxy', 'noProxy'] as const).some((key) =>
    hasSettingChanged(key, from.cluster, to.cluster),
  );
}

/**
 * Gives `remote` the HTTP proxy of the target design. A new proxy is in the command itself, because
 * the hosts get its file only later, and the old proxy may not reach a new source.
 */
export function withTargetProxy(draft: PlanDraft, from: Topology, remote: string): string {
  const { goal } = draft;
  if (!httpProxyDiffers(from, goal)) return downloadCommand(remote, usesHttpProxy(from.cluster));
  const proxy = exportVariables(proxyVariables(indexTopology(goal), draft.siteOf(goal)));
  return [...proxy, remote].join(' && ');
}

/** Points the nodes that exist to the package source of the target design, before any upgrade. */
export function changePackageSource(draft: PlanDraft, from: Topology): void {
  const nodes = livingNodes(draft);
  if (nodes.length === 0 || !packageSourceDiffers(from, draft.goal)) return;
  const switchTo = (design: Topology) => command('sh', '-s', 'source', packagesUrlOf(design));
  const change = withTargetProxy(draft, from, switchTo(draft.goal));
  const undo = downloadCommand(switchTo(from), usesHttpProxy(from.cluster));
  const source = `${packagesUrlOf(draft.goal)}/v1.`;
  draft.add({
    kind: 'change-package-source',
    title: message({ en: 'Change the package source' }),
    hosts: nodes.map(({ host }) => host.id),
    run: [
      stepText({
        en: 'This step does not change any packages. Future upgrades use the new source.',
      }),
      stepCommands(`${pipeStdinToHosts(nodes, change)} <${nodePackagesPath}`),
    ],
    check: [
      stepText({ en: 'Every node has the new source.' }),
      stepCommands(
        onAll(nodes, `${command('grep', '-shF', source, ...Object.values(sourceFiles))} | grep .`),
      ),
    ],
    undo: [stepCommands(`${pipeStdinToHosts(nodes, undo)} <${nodePackagesPath}`)],
  });
}
