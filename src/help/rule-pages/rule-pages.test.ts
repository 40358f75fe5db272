import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { ruleById } from '../../verdict/diagnostics/registry.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import { ruleExampleOf, type ProvenRule } from './example.ts';
import { ruleHelpFiles, ruleIndexFiles } from './files.ts';
import { rulePage } from './page.ts';
import { labelledChangeText } from './words.ts';
import { addTranslations } from '../../design/model/message.ts';

const collision = topology()
  .stacked(3)
  .loadBalancers(2)
  .vip('10.0.0.100', { virtualRouterId: 300 })
  .build();

function requireRule(id: string): Rule {
  const rule = ruleById.get(id);
  if (rule === undefined) throw new Error(id);
  return rule;
}

const proven: ProvenRule = {
  rule: requireRule('lb/vrid-range'),
  invalid: [{ topology: collision, fix: 'safe' }],
};

describe('an example', () => {
  it('uses the first rejected design and its fixed version', () => {
    const example = ruleExampleOf(proven);
    expect(example.good).not.toBeNull();
    expect(example.changes.map((change) => labelledChangeText(change, 'en'))).toEqual([
      expect.stringMatching(/^Changed: VIP .*: 300 → \d+$/),
    ]);
    expect(example.bad.marked).toEqual(['vip']);
    expect(example.fixes).toMatchObject([{ kind: 'safe' }]);
  });

  it('shows no good design without a fix', () => {
    const example = ruleExampleOf({ ...proven, invalid: [{ topology: collision, fix: 'none' }] });
    expect(example).toMatchObject({ good: null, changes: [], someUnfixed: true });
  });

  it.each([
    ['causes another problem', 'etcd/no-members', topology().controlPlanes(3)],
    [
      'lets the API survive less',
      'etcd/too-many-members',
      topology().zones(3).stacked(7).loadBalancers(2).vip('10.0.0.100'),
    ],
  ])('shows no good design if the fix %s', (_, id, design) => {
    const invalid = [{ topology: design.build(), fix: 'suggestion' }] as const;
    expect(ruleExampleOf({ rule: requireRule(id), invalid })).toMatchObject({
      good: null,
      fixes: [{}],
    });
  });

  it('needs a rejected design', () => {
    expect(() => ruleExampleOf({ ...proven, invalid: [] })).toThrow('no rejected design');
  });
});

addTranslations('zh', { 'it is | odd': '情况异常' });

describe('a page', () => {
  const rule: Rule = {
    ...proven.rule,
    since: 'production',
    raised: { by: 'multi-zone', to: 'error', where: { en: 'it is | odd' } },
    thresholds: {
      most: { value: 250, unit: 'ms', about: { en: 'Time of a <b>' } },
    },
  };

  it('contains everything about a rule, in each language', () => {
    const example = ruleExampleOf(proven);
    const page = rulePage(rule, example, 'en');
    for (const line of [
      `# ${rule.title.en}`,
      '| Rule | lb/vrid-range |',
      '| Profile | Applies to the production profile and stricter ones. With the multi-zone profile or a stricter one, the severity is error if it is \\| odd. |',
      '| Time of a &lt;b&gt; | 250 ms |',
      '## A bad design',
      '## A good design',
    ]) {
      expect(page.split('\n')).toContain(line);
    }
    expect(page).toContain('](vrid-range.zh-CN.md)');
    for (const design of [example.bad, example.good]) {
      expect(page).toContain(`[Open in Quorate](../../../index.html#${design?.design})`);
    }
    expect(page).toContain('![A bad design](vrid-range.bad.svg)');
    expect(page).toContain('![A good design](vrid-range.good.svg)');
    const chinese = rulePage(rule, example, 'zh');
    expect(chinese).toContain(
      '可用性目标为“生产”或更高时才检查。可用性目标为“多可用区”或更高（情况异常）时，严重程度为“错误”。',
    );
    expect(chinese).toContain('](vrid-range.md)');
    expect(`${page}${chinese}`).not.toMatch(/\{\w+\}(?!\})/);
  });
});

describe('generated files', () => {
  it('are two pages per rule with pictures, two lists and the examples of each group', () => {
    const { pages, examples } = ruleHelpFiles([proven]);
    expect([...pages.keys()]).toEqual([
      'docs/rules/README.md',
      'docs/rules/lb/vrid-range.md',
      'docs/rules/lb/vrid-range.bad.svg',
      'docs/rules/lb/vrid-range.good.svg',
      'docs/rules/README.zh-CN.md',
      'docs/rules/lb/vrid-range.zh-CN.md',
      'docs/rules/lb/vrid-range.bad.zh-CN.svg',
      'docs/rules/lb/vrid-range.good.zh-CN.svg',
    ]);
    expect([...examples.keys()]).toEqual(['lb']);
    const outline = /<rect [^>]*stroke="#b3261e" stroke-width="3"/g;
    expect(pages.get('docs/rules/lb/vrid-range.bad.svg')?.match(outline)).toHaveLength(1);
    expect(pages.get('docs/rules/lb/vrid-range.good.svg')).not.toMatch(outline);
    const index = pages.get('docs/rules/README.md');
    const { title, remedy } = proven.rule;
    const row = `| ${title.en} | error | ${remedy.en} |`;
    expect(index).toContain(`${row} [lb/vrid-range](lb/vrid-range.md) |`);
    expect(ruleIndexFiles([proven.rule]).get('docs/rules/README.md')).toContain(
      `${row} \`lb/vrid-range\` |`,
    );
    expect(ruleHelpFiles([proven])).toEqual({ pages, examples });
  });
});
