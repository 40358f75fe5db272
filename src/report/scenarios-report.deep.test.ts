import * as fc from 'fast-check';
import { marked } from 'marked';
import { describe, expect, it } from 'vitest';
import { arbitraryBrokenTopology } from '../testing/generators/arbitrary-broken-topology.ts';
import { arbitraryTopology } from '../testing/generators/arbitrary-topology.ts';
import { topology } from '../testing/topology-builder.ts';
import { isPrintable } from '../format/text.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { languages } from '../design/model/message.ts';
import type { ScenarioStep, Topology } from '../design/model/topology.ts';
import { buildDesignBundle } from '../bundle/design-bundle.ts';
import { scenariosReport } from './scenarios-report.ts';

const step = (action: ScenarioStep['action'], ...targets: string[]): ScenarioStep => ({
  action,
  targets,
});

function designWithScenarios(...scenarios: Topology['scenarios']): Topology {
  const builder = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');
  return builder.with((document) => document.scenarios.push(...scenarios)).build();
}

const scenariosMarkdown = (document: Topology): string =>
  scenariosReport(indexTopology(document), 'en') ?? '';

describe('scenariosReport', () => {
  it('describes each step relative to the previous one', () => {
    const text = scenariosMarkdown(
      designWithScenarios({
        id: 's',
        name: 'Lost balancer',
        steps: [
          step('fail', 'lb1:proxy'),
          step('fail', 'zone-b'),
          step('restore', 'lb1:proxy', 'zone-b'),
          step('cut', 'zone-a'),
        ],
      }),
    );
    expect(text).toContain('## Lost balancer\n\n### 1. proxy on lb-1 fails\n\nThe API serves');
    expect(text).toContain(
      '- vip: fails over from lb-1 to lb-2 in 4.6–6.6 s. The check on lb-1 fails 3 times',
    );
    expect(text).toContain('### 2. zone-b fails');
    expect(text).toContain('- vip no longer responds.');
    expect(text).toContain('### 3. proxy on lb-1, zone-b recover');
    expect(text).toContain('- vip: lb-1 takes over in 5.6–7.6 s.');
    expect(text).toContain('### 4. zone-a is isolated\n\nFrom zone-a: The API is unavailable');
  });

  it('describes the rest of a scenario whose elements were deleted', () => {
    const text = scenariosMarkdown(
      designWithScenarios(
        { id: 'a', name: '', steps: [] },
        { id: 'b', name: 'b', steps: [step('fail')] },
      ),
    );
    expect(text).toContain('## a\n\nNo steps.');
    expect(text).toContain('### 1. Nothing happens\n\nThe API serves reads and writes.');
    expect(scenariosReport(indexTopology(designWithScenarios()), 'en')).toBeUndefined();
  });

  it('limits the number of steps', () => {
    const steps = Array.from({ length: 2000 }, () => step('fail', 'm1'));
    const text = scenariosMarkdown(
      designWithScenarios({ id: 'a', name: 'a', steps }, { id: 'b', name: 'b', steps }),
    );
    expect(text).toContain('1500 more steps are not shown');
    expect(text).toContain('2000 more steps are not shown');
  });

  it('exists for every design with scenarios, and contains only printable text', async () => {
    await fc.assert(
      fc.property(fc.oneof(arbitraryTopology(), arbitraryBrokenTopology()), (document) => {
        for (const language of languages) {
          const text = scenariosReport(indexTopology(document), language);
          expect(text === undefined).toBe(document.scenarios.length === 0);
          expect(isPrintable((text ?? '').replaceAll('\n', ''))).toBe(true);
          expect(marked.parse(text ?? '', { async: false })).not.toMatch(/<(script|img|a) /);
        }
      }),
    );
  });

  it('does not let names become markup', () => {
    const name = '<script>x</script> [a](javascript:b) | `c`\n# d';
    const document = designWithScenarios({ id: 'a', name, steps: [step('fail', 'm1')] });
    document.components[0]!.name = name;
    const { files } = buildDesignBundle(document, 'en');
    for (const path of ['docs/scenarios.md', 'README.md']) {
      const content = files.find((file) => file.path === path)?.content ?? '';
      expect(content).toContain('script');
      const html = marked.parse(content, { async: false });
      expect(html).not.toMatch(/<script|href="javascript/);
    }
  });
});

describe('the README', () => {
  it('lists saved scenarios with their verdicts', () => {
    const steps = [step('fail', 'zone-a'), step('fail', 'zone-b')];
    const saved = designWithScenarios({ id: 's', name: 'Two zones', steps });
    const readme = (document: Topology): string =>
      buildDesignBundle(document, 'en').files.find(({ path }) => path === 'README.md')?.content ??
      '';
    expect(readme(saved)).toMatch(/\| Two zones \| 2 \| The API is unavailable: nothing responds/);
    expect(readme(saved)).toContain('See `docs/scenarios.md` for a step-by-step account.');
    expect(readme(designWithScenarios())).not.toContain('Scenario');
  });
});
