import { describe, expect, it } from 'vitest';
import { topology } from '../testing/topology-builder.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Language } from '../design/model/message.ts';
import type { Waiver } from '../design/model/topology.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { waiversSection } from './review-problems.ts';

function waiversMarkdown(language: Language, ...waivers: Waiver[]): string {
  const design = topology()
    .stacked(1)
    .with((document) => document.checks.waivers.push(...waivers))
    .build();
  return printMarkdown(waiversSection(indexTopology(design)), language).trim();
}

const single: Waiver = { rule: 'etcd/single-member', severity: 'off', reason: 'A lab' };

describe('waiversSection', () => {
  it('is empty without waivers', () => {
    expect(waiversMarkdown('en')).toBe('');
  });

  it('lists rule, element, severity and reason in both languages', () => {
    const waivers: Waiver[] = [
      single,
      { rule: 'etcd/no-backup', element: 'etcd', severity: 'info', reason: 'Rebuilt each night' },
      { rule: 'network/dhcp', element: 'network', severity: 'warning', reason: 'Reserved' },
      { rule: 'lb/gone', element: 'gone', severity: 'error', reason: 'Was here' },
    ];
    expect(waiversMarkdown('en', ...waivers)).toBe(
      [
        '## Waivers',
        'The design deliberately deviates from these rules.',
        [
          '| Rule | Applies to | Severity | Reason |',
          '| --- | --- | --- | --- |',
          '| `etcd/single-member` | all problems from this rule | off | A lab |',
          '| `etcd/no-backup` | etcd | note | Rebuilt each night |',
          '| `network/dhcp` | network settings | warning | Reserved |',
          '| `lb/gone` | gone | error | Was here |',
        ].join('\n'),
      ].join('\n\n'),
    );
    expect(waiversMarkdown('zh', single)).toContain(
      '| `etcd/single-member` | 其发现的全部问题 | 关闭 | A lab |',
    );
  });

  it('does not let user text become markup', () => {
    const reason = '<img src=x onerror=alert(1)> | [x](javascript:alert(1))\n# no heading';
    const text = waiversMarkdown('en', { rule: '`x` | y', severity: 'off', reason });
    expect(text).not.toMatch(/<img|(?<!\\)\]\(javascript|^#\s*no heading/m);
    expect(
      text
        .split('\n')
        .at(-1)
        ?.match(/(?<!\\)\|/g),
    ).toHaveLength(5);
  });
});
