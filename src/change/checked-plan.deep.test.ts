import { describe, expect, it } from 'vitest';
import { renderMessage } from '../design/model/message.ts';
import { planReport, problemText } from './output/plan-report.ts';
import { withAcceptedRisk } from '../testing/designs/accepted-risk.ts';
import { topology } from '../testing/topology-builder.ts';
import { planBundle } from './output/plan-bundle.ts';
import { stackedDesign, withAddressesByName } from '../testing/plans/planned.ts';
import type { Topology } from '../design/model/topology.ts';
import type { CheckedPlan } from './change-plan.ts';
import { checkedPlan } from './checked-plan.ts';

const designAtVersion = (kubernetesVersion: string, masters = 3): Topology => {
  const design = stackedDesign(masters);
  design.cluster.kubernetesVersion = kubernetesVersion;
  return design;
};

describe('checkedPlan', () => {
  it('lists no error for a good target', () => {
    expect(checkedPlan(designAtVersion('1.36.8'), designAtVersion('1.37.4')).problems).toEqual([]);
  });

  it('lists the errors of the target design', () => {
    const to = designAtVersion('1.29.4', 5);
    const plan = checkedPlan(designAtVersion('1.29.4'), to);
    expect(plan.problems.map(({ rule, folder }) => [rule, folder])).toContainEqual([
      'control-plane/api-version',
      undefined,
    ]);
    const page = planReport(plan, { from: 'a', to: 'b' }, 'en');
    expect(page).toMatch(/^## Errors to correct first\n\n- .*kubeadm 1\.29\.4/m);
  });

  it('lists errors that only the files on the way have', () => {
    const { problems } = checkedPlan(designAtVersion('1.29.4'), designAtVersion('1.31.14', 5));
    const texts = problems.map((problem) => renderMessage(problemText(problem), 'en'));
    expect(texts).toEqual([expect.stringMatching(/kubeadm 1\.29\.4 .* files in files-1\.$/)]);
  });

  it('does not count a waived error', () => {
    const to = designAtVersion('1.29.4', 5);
    to.checks.waivers.push({
      rule: 'control-plane/api-version',
      severity: 'off',
      reason: 'own files',
    });
    const rules = checkedPlan(designAtVersion('1.29.4'), to).problems.map(({ rule }) => rule);
    expect(rules).not.toContain('control-plane/api-version');
  });
});

describe('the risks of a plan', () => {
  const forLearning = (design: Topology): Topology => ({
    ...design,
    checks: { ...design.checks, profile: 'learning' },
  });
  const oneMaster = (workers: number): Topology =>
    forLearning(withAddressesByName(topology().stacked(1).workers(workers).build()));
  const inZones = (zones: number): Topology =>
    withAddressesByName(
      topology().zones(zones).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment().build(),
    );
  const notesOf = ({ notes }: CheckedPlan): string =>
    notes.map((note) => renderMessage(note, 'en')).join('\n');
  const refusesToRun = (plan: CheckedPlan): boolean => {
    const files = planBundle(plan, { from: 'a', to: 'b' }, 'en');
    return /^has_errors </m.test(files.find(({ path }) => path === 'change.sh')!.content);
  };

  it('reports the single master of a lab, and adds a worker all the same', () => {
    const plan = checkedPlan(oneMaster(1), oneMaster(2));
    expect([plan.problems, refusesToRun(plan)]).toEqual([[], false]);
    expect(notesOf(plan)).toContain('The cluster already has this risk');
  });

  it('replaces a dead master of a cluster in two zones', () => {
    const from = inZones(2);
    const to = JSON.parse(
      JSON.stringify(from).replaceAll('master-2', 'master-4').replaceAll('m2', 'm4'),
    ) as Topology;
    const dead = from.hosts.flatMap(({ id, name }) => (name === 'master-2' ? id : []));
    const plan = checkedPlan(from, withAddressesByName(to), { dead });
    expect([plan.problems, refusesToRun(plan)]).toEqual([[], false]);
    expect(notesOf(plan)).toContain('The cluster already has this risk');
  });

  it('refuses a new risk until it is accepted', () => {
    const to = forLearning(stackedDesign(1));
    const plan = checkedPlan(stackedDesign(3), to);
    expect(plan.problems.map(({ rule }) => rule)).toContain('control-plane/single-master');
    expect(refusesToRun(plan)).toBe(true);
    expect(notesOf(plan)).toContain('The change introduces a risk');
    expect(checkedPlan(stackedDesign(3), withAcceptedRisk(to)).problems).toEqual([]);
  });

  it('refuses to move a risk to another zone', () => {
    const [from, to] = [inZones(2), inZones(2)];
    const [first, second] = from.failureDomains.filter(({ kind }) => kind === 'zone');
    const moved = to.hosts.find(({ name }) => name === 'master-3')!;
    expect(moved.failureDomain).toBe(first!.id);
    moved.failureDomain = second!.id;
    expect(notesOf(checkedPlan(from, to))).toContain('The change introduces a risk');
  });

  it('still refuses a cluster with an error of its own', () => {
    const { problems } = checkedPlan(stackedDesign(2), stackedDesign(2, 3));
    expect(problems.map(({ rule }) => rule)).toContain('control-plane/two-masters-stacked');
  });
});
