import { testPods } from '../../../src/bundle/checks/test-pods.ts';
import type { SiteHost } from '../../../src/design/site/site.ts';
import type { WholeStage } from './stage.ts';

/** @param action gets a function with which a pod on each node that has power resolves a name */
export async function withTestPods(
  stage: WholeStage,
  action: (resolveNames: () => Promise<unknown>) => Promise<void>,
): Promise<void> {
  const { site, files } = stage.design;
  const runOn = ({ name }: SiteHost, file: string) =>
    stage.hosts.sh(name, 'sh -s', files.get(file)?.text);
  for (const master of site.controlPlanes.slice(0, 1)) await runOn(master, testPods.start);
  await stage.kubectl(`-n kube-system rollout status --timeout=110s daemonset/${testPods.name}`);
  await action(() =>
    Promise.all(
      [...site.controlPlanes, ...site.workers]
        .filter(({ name }) => stage.hosts.running().includes(name))
        .map((at) =>
          runOn(at, testPods.ask).catch(() => stage.fault(`A pod on ${at.name} resolves no name.`)),
        ),
    ),
  );
  await stage.settle();
  await stage.kubectl(`-n kube-system delete --cascade=foreground daemonset/${testPods.name}`);
}
