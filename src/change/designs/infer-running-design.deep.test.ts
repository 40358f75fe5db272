import { expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { makeEtcdExternal } from '../../design/commands/layers/etcd-placement.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { externalDesign, planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { checkedPlan } from '../checked-plan.ts';
import { inferRunningDesign, hostListAsRunningDesign } from './infer-running-design.ts';
import { markPlaceholders } from '../../testing/designs/placeholders.ts';

it.each([
  ['1.32.77', '3.4.77'],
  ['1.35.77', '3.6.77'],
])('uses the assumed versions %s and %s nowhere', (kubernetes, etcd) => {
  const [from, to] = [externalDesign(3), externalDesign(5)];
  from.cluster.kubernetesVersion = kubernetes;
  from.etcdClusters[0]!.version = etcd;
  from.checks.unknown = [
    { fact: 'kubernetes-version' },
    { fact: 'etcd-version', element: from.etcdClusters[0]!.id },
  ];
  const plan = checkedPlan(from, to);
  expect(plan.obstacles).toEqual([]);
  expect(plan.files).not.toEqual([]);
  expect(JSON.stringify(plan)).not.toMatch(/\d\.77/);
  expect(renderMessage(plan.notes[0]!, 'en')).toMatch(/version 1.34.9.* external etcd 3.6.14/);
});

it.each([undefined, 'kubespray'] as const)(
  'takes what a list cannot say from the later design (%s)',
  (installer) => {
    const later = stackedDesign(5);
    later.cluster = {
      ...later.cluster,
      installer,
      kubernetesVersion: '1.33.4',
      podSubnets: ['10.42.0.0/16'],
    };
    const { obstacles, titles } = planWithTexts(
      hostListAsRunningDesign(stackedDesign(3), later),
      later,
    );
    expect(obstacles).toEqual([]);
    expect(titles).toContain('Add master master-5');
  },
);

it('keeps the version that a list states for an upgrade', () => {
  const later = stackedDesign(3);
  later.cluster.kubernetesVersion = '1.35.1';
  const { design } = inferRunningDesign(hostListAsRunningDesign(stackedDesign(3), later), later);
  expect(design.cluster.kubernetesVersion).toBe('1.34.9');
});

it('does not move an etcd that was only assumed on the masters', () => {
  const listed = stackedDesign(3);
  listed.checks.unknown = [{ fact: 'etcd-placement' }];
  const draft = new DesignDraft(indexTopology(listed));
  makeEtcdExternal(draft, listed.etcdClusters[0]!);
  const later = draft.index.topology;
  expect(planWithTexts(hostListAsRunningDesign(listed, later), later)).toMatchObject({
    titles: [],
    obstacles: [],
  });
});

it('has no step for an interface that was open, but has for one that changes', () => {
  const withInterface = (name: string) => {
    const design = stackedDesign(3);
    for (const host of design.hosts) host.interface = name;
    return design;
  };
  const open = withInterface('eth0');
  markPlaceholders(open, ['eth0']);
  const plan = checkedPlan(open, withInterface('ens192'));
  expect(plan).toMatchObject({ steps: [], obstacles: [] });
  expect(renderMessage(plan.notes[0]!, 'en')).toContain('interface ens192 on lb-1');
  expect(checkedPlan(withInterface('eth0'), withInterface('ens192')).steps).not.toEqual([]);
});
