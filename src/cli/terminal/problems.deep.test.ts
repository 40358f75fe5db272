import { describe, expect, it } from 'vitest';
import { judgeProblems } from '../../verdict/judge/problems.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { fatalLossRule } from '../../design/model/requirements/waivers.ts';
import type { Waiver } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkResultJson } from '../check/check-json.ts';
import { renderMessage } from '../../design/model/message.ts';
import { exitStatusOf } from '../check/exit-status.ts';
import { layOut } from './layout.ts';
import { uncheckedFacts } from './missing-values.ts';
import { allProblemSections } from './problems.ts';
import { savedDesign } from './shown-design.ts';
import type { Checked } from '../check/checked.ts';

function checkResultText(checked: Checked, language: 'en', isVerbose = false): string {
  const problems = allProblemSections(savedDesign(checked, 'a'), { isVerbose });
  return `${layOut([...problems, [uncheckedFacts(checked)]], language)}\n`;
}

function checkWithWaivers(...waivers: Waiver[]): Checked {
  const document = topology().zones(2).stacked(2).loadBalancers(2).vip('10.0.0.9').build();
  document.checks.waivers.push(...waivers);
  const index = indexTopology(document);
  return { index, ...judgeProblems(index) };
}

const off: Waiver = { rule: 'control-plane/two-masters-stacked', severity: 'off', reason: 'a lab' };
const graded: Waiver = {
  rule: 'failure-domain/zone-not-survived',
  severity: 'info',
  reason: 'known',
};
const idle: Waiver = { rule: 'etcd/no-members', severity: 'off', reason: 'old' };

describe('the problems', () => {
  it('lists waivers and their effect', () => {
    const text = checkResultText(checkWithWaivers(off, graded, idle), 'en', true);
    expect(text).toMatch(/Default severity: \w+\. Changed because: known\n/);
    expect(text).toMatch(
      /Waived: .* \[control-plane\/two-masters-stacked\](?:.*\n {2})+Waived because: a lab\n/,
    );
    expect(text).toContain('Unused waivers: etcd/no-members\n');
  });

  it('says why an unused acceptance must be deleted', () => {
    const index = indexTopology(topology().zones(3).stacked(3).kubeVip('10.0.0.9').build());
    index.topology.checks.waivers.push({ ...idle, rule: fatalLossRule, element: 'zone-a' });
    expect(checkResultText({ index, ...judgeProblems(index) }, 'en')).toContain('hide the risk');
    expect(checkResultText(checkWithWaivers(idle), 'en')).not.toContain('hide the risk');
  });

  it('shows a note that folds only with --verbose', () => {
    const checked = checkWithWaivers();
    const shown = checked.diagnostics.find(({ fold, isGap }) => !fold && !isGap)!;
    const note = {
      ...shown,
      isCause: false,
      rule: 'security/audit-log-off',
      severity: 'info',
    } as const;
    const folded = { ...checked, diagnostics: [shown, { ...note, fold: 'expected' } as const] };
    expect(checkResultText(folded, 'en')).not.toContain(note.rule);
    expect(checkResultText(folded, 'en', true)).toContain(note.rule);
    const { why } = exitStatusOf(
      [{ file: 'a', source: { path: 'a', text: '' }, checked: folded }],
      'none',
    );
    expect(renderMessage(why, 'en')).toContain('1 note (--verbose shows all notes)');
  });

  it('names a host and its component of the same name once', () => {
    const checked = checkWithWaivers();
    const { id, host, name } = checked.index.controlPlanes[0]!;
    const targets = [
      { kind: 'host', id: host },
      { kind: 'component', id },
    ] as const;
    const diagnostics = [{ ...checked.diagnostics[0]!, targets }];
    expect(checkResultText({ ...checked, diagnostics }, 'en', true)).toContain(
      `Affects: ${name}\n`,
    );
  });

  it('names a host once if its master and its etcd member have other names', () => {
    const checked = checkWithWaivers();
    const { host } = checked.index.controlPlanes[0]!;
    const [master, member] = checked.index.componentsOnHost.get(host)!;
    expect(master!.name).not.toBe(member!.name);
    const targets = [
      { kind: 'component', id: master!.id },
      { kind: 'component', id: member!.id },
    ] as const;
    const diagnostics = [{ ...checked.diagnostics[0]!, targets }];
    expect(checkResultText({ ...checked, diagnostics }, 'en', true)).toContain(
      `Affects: ${checked.index.hosts.get(host)!.name}\n`,
    );
  });
});

describe('unknown facts', () => {
  const unsure = (kubernetesVersion: string): Checked => {
    const design = topology().zones(3).stacked(3).loadBalancers(2).build();
    design.cluster.kubernetesVersion = kubernetesVersion;
    design.checks.unknown = [{ fact: 'backup', element: 'etcd' }];
    const index = indexTopology(design);
    return { index, ...judgeProblems(index) };
  };

  it('end the list of problems', () => {
    const checkedDesign = unsure('1.73.4');
    const line =
      '2 details are unknown: backup of “etcd”; Kubernetes 1.73.4 (Quorate covers Kubernetes up to 1.37).';
    const fine = { ...checkedDesign, diagnostics: [] };
    expect(checkResultText(fine, 'en')).toContain(`No problems found so far. ${line}`);
    // “To fill in” has the backup target.
    expect(checkResultText(checkedDesign, 'en')).toContain(
      'This detail is unknown and could not be checked: Kubernetes 1.73.4',
    );
  });

  it('are a list in JSON', () => {
    expect(checkResultJson(unsure('1.38.0'), 'en').unknown).toEqual([
      { fact: 'backup', element: 'etcd', name: 'etcd', text: 'backup of “etcd”' },
      {
        fact: 'kubernetes-release',
        text: 'Kubernetes 1.38.0 (Quorate covers Kubernetes up to 1.37)',
      },
    ]);
  });
});

describe('checkResultJson', () => {
  it('has profile, problems, counts, waived problems and unused waivers', () => {
    const result = checkResultJson(checkWithWaivers(off, graded, idle), 'en');
    expect(result).toMatchObject({
      profile: 'production',
      waived: [{ rule: 'control-plane/two-masters-stacked', waiver: { reason: 'a lab' } }],
      unusedWaivers: [{ rule: 'etcd/no-members' }],
    });
    expect(
      result.diagnostics.find(({ rule }) => rule === 'failure-domain/zone-not-survived'),
    ).toMatchObject({
      severity: 'info',
      waiver: { reason: 'known' },
      remediation: expect.any(String),
    });
  });
});
