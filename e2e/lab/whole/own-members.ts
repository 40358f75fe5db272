/** Connects the masters of `witness-all-members` to their own members with a plan, and rolls it back. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { ownMemberUrl } from '../../../src/bundle/kubernetes/etcd-access.ts';
import { labDesignOf } from '../design.ts';
import { operatorFolder } from './company.ts';
import { withOwnMembers } from './designs.ts';
import { exportPlan, finishScript, stepsOfScript, type ScriptRun } from './scripts.ts';
import type { WholePlay, WholeStage } from './stage.ts';

/** The etcd endpoints of each running API server, and those that kubeadm gives to a new master. */
async function readEndpointLists(stage: WholeStage): Promise<string[]> {
  const running = 'pgrep -ax kube-apiserver | grep -o -- "--etcd-servers=[^ ]*"';
  const texts = await Promise.all([
    ...stage.design.site.controlPlanes.map(({ name }) => stage.hosts.sh(name, running)),
    stage.kubectl('-n kube-system get cm kubeadm-config -o jsonpath={.data}'),
  ]);
  // kubeadm repeats the list as `httpEndpoints`.
  return texts.map((text) => [...new Set(text.match(/https:\/\/[\d.]+:2379/g))].join());
}

export function ownMemberPlays(stage: WholeStage): WholePlay[] {
  const running = stage.design;
  const target = labDesignOf('own-members', withOwnMembers(running.topology));
  let [folder, before] = ['', ['']];
  const script = (): ScriptRun => ({ folder, script: 'change.sh', target, straight: true });

  const apply = async (): Promise<void> => {
    before = await readEndpointLists(stage);
    folder = exportPlan(stage, target);
    await finishScript(stage, script(), '');
    stage.design = target;
    const lists = await readEndpointLists(stage);
    if (lists.some((list) => list !== ownMemberUrl))
      stage.fault(`The etcd endpoints are: ${lists.join(' and ')}`);
  };
  const rollBack = async (): Promise<void> => {
    const file = path.join(operatorFolder(stage.hosts, folder).outside, 'change.sh');
    const answers = `{ echo '${target.topology.cluster.clusterName}'; yes yes; }`;
    for (const { number } of stepsOfScript(readFileSync(file, 'utf8')).slice(1).toReversed())
      await finishScript(stage, { ...script(), answers }, `--undo ${number}`);
    stage.design = running;
    const lists = await readEndpointLists(stage);
    if (lists.join() !== before.join())
      stage.fault(`The etcd endpoints are: ${lists.join(' and ')}`);
  };
  return [
    { title: 'A plan connects each master to its own etcd member', run: apply },
    { title: 'Its rollback restores the previous endpoints', run: rollBack },
  ];
}
