import { describe, expect, it } from 'vitest';
import { topology } from '../testing/topology-builder.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { compareDesigns } from '../advice/compare.ts';
import { comparisonMarkdown } from './compare-report.ts';

const designWithBalancersIn = (name: string, in_: readonly string[]) =>
  indexTopology(
    topology(name).zones(3).stacked(3).loadBalancers(2, { in: in_ }).vip('10.0.0.9').build(),
  );
const balancersInOneZone = (name: string) => designWithBalancersIn(name, ['zone-a']);
const balancersInTwoZones = (name: string) => designWithBalancersIn(name, ['zone-a', 'zone-b']);

describe('the comparison as Markdown', () => {
  it('lists what got worse first, then every measure', () => {
    const report = comparisonMarkdown(
      compareDesigns(balancersInTwoZones('old'), balancersInOneZone('new')),
      'en',
    );
    expect(report).toContain('# old compared with new');
    expect(report).toMatch(
      /“new” is worse on these measures: Zone failures tolerated; API available for reads and writes; .+\./,
    );
    expect(report).toContain('| Zone failures tolerated | any 1 of 3 | 0 of 3 | worse |');
    expect(report).toMatch(
      /\| API available for reads and writes \| [\d\\.]+% ≈ .+ \| worse \(\+262 min\/year\) \|/,
    );
    expect(report).toContain('| Hosts | 5 | 5 | equal |');
    expect(report).toMatch(/\| `lb\/shared-domain` \| .+ \| 0 \| 1 \| worse \|/);
  });

  it('distinguishes designs with the same name, and supports Chinese', () => {
    const report = comparisonMarkdown(
      compareDesigns(balancersInOneZone('x'), balancersInTwoZones('x')),
      'zh',
    );
    expect(report).toContain('| 指标 | x (A) | x (B) | 变化 |');
    expect(report).not.toMatch(/\{\w+\}/);
  });

  it('prints names unchanged, whatever they contain', () => {
    const nasty = compareDesigns(balancersInOneZone('a|b <img> {list}'), balancersInTwoZones('c'));
    const report = comparisonMarkdown(nasty, 'en');
    expect(report).toContain('a\\|b &lt;img&gt; {list}');
  });
});
