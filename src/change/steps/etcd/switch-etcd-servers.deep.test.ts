import { describe, expect, it } from 'vitest';
import { initPath } from '../../../bundle/kubernetes/kubeadm.ts';
import type { Topology } from '../../../design/model/topology.ts';
import {
  allMembersDesign,
  ownMembersDesign,
  twoSitesDesign,
} from '../../../testing/designs/witness-designs.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { replayPlan } from '../../../testing/plans/replay-plan.ts';
import { filesOfHost } from '../../compare/host-files.ts';
import { externalDesign, planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

const three = 'https://10.0.0.31:2379,https://10.0.0.32:2379,https://10.0.0.33:2379';

it('switches one master at a time from its local member, with a rollback', () => {
  const [step] = planWithTexts(stackedDesign(3), externalDesign(3)).steps('switch-etcd');
  expect(step?.run).toContain('./on master-1,master-2,master-3 ');
  expect(step?.run).toContain(`--etcd-servers=${three}#`);
  expect(step?.undo).toContain('--etcd-servers=https://127.0.0.1:2379#');
});

it('updates every master with the remaining members before others leave', () => {
  const { titles, steps } = planWithTexts(externalDesign(5), externalDesign(3));
  expect(titles.slice(1, 3)).toEqual([
    'Update the list of etcd members on every master',
    'Remove etcd member etcd-4',
  ]);
  expect(steps('switch-etcd')[0]?.run).toContain(`--etcd-servers=${three}#`);
  expect(planWithTexts(externalDesign(3), externalDesign(5)).titles.at(-1)).toBe(
    'Update the list of etcd members on every master',
  );
});

describe('with a witness', () => {
  const own = 'https://127.0.0.1:2379';
  const five = ['1.21', '1.22', '2.23', '2.24', '3.31'].map((end) => `https://10.0.${end}:2379`);
  const withFifthMaster = (design: Topology): Topology =>
    runCommands(design, {
      type: 'copy-host',
      components: ['master-4', 'etcd-4'],
      failureDomain: 'zone-c',
      addresses: ['10.0.3.25'],
    });
  const designs = {
    own: ownMembersDesign(),
    all: allMembersDesign(),
    moreOwn: withFifthMaster(ownMembersDesign()),
    moreAll: withFifthMaster(allMembersDesign()),
  };

  it('points each master to its own member, updates the ConfigMap, and can roll back', () => {
    const { plan, steps } = planWithTexts(designs.all, designs.own);
    expect(plan.steps.map(({ kind }) => kind)).toEqual(['prepare', 'switch-etcd', 'install-files']);
    expect(steps('switch-etcd')[0]?.run).toContain(`--etcd-servers=${own}#`);
    expect(steps('switch-etcd')[0]?.undo).toContain(`--etcd-servers=${five.join()}#`);
    expect(steps('install-files')[0]?.run).toContain('kubeadm init phase upload-config');
  });

  it('starts the member of a new master before it joins, and restarts no API server', () => {
    expect(planWithTexts(designs.own, designs.moreOwn).plan.steps.map(({ kind }) => kind)).toEqual([
      'prepare',
      'install-files',
      'add-etcd-member',
      'add-master',
    ]);
  });

  it('ends with the own members after a change from stacked etcd', () => {
    const { steps } = planWithTexts(twoSitesDesign(), designs.own);
    expect(steps('switch-etcd').at(-1)?.run).toContain(`--etcd-servers=${own}#`);
  });

  const names = Object.keys(designs) as (keyof typeof designs)[];
  const pairs = names.flatMap((from) => names.flatMap((to) => (from === to ? [] : { from, to })));
  it.each(pairs)('never lists only another host’s member from $from to $to', ({ from, to }) => {
    const { plan, obstacles } = planWithTexts(designs[from], designs[to]);
    expect([...obstacles, ...replayPlan(designs[from], plan)]).toEqual([]);
    for (const { topology } of plan.files) {
      const urls = filesOfHost(topology, 'host-master-1')[initPath]!.match(/https:\S+:2379/g)!;
      expect(urls.join() === own || urls.length >= five.length).toBe(true);
    }
  });
});
