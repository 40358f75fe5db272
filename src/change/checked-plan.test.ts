import { describe, expect, it } from 'vitest';
import { renderMessage } from '../design/model/message.ts';
import { planReport, problemText } from './output/plan-report.ts';
import { stackedDesign } from '../testing/plans/planned.ts';
import type { Topology } from '../design/model/topology.ts';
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
