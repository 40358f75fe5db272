import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import { scenarioJson, scenarioText } from './scenario-output.ts';

it('says how long requests hang, and counts no unknown time as zero', () => {
  const bank = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();
  const index = indexTopology(bank);
  const report = explainScenario(index, { failed: ['zone-a'] });
  expect(
    scenarioText(index, { scenario: { failed: ['zone-a'] }, report }, [], 'en', {
      isVerbose: false,
    }),
  ).toContain('Requests hang for up to 45 s, plus the failover time of f5.');
  expect(scenarioJson(index, report, [], 'en').interruptions).toContainEqual({
    what: 'f5-2 takes over, but the failover time is not known',
    seconds: null,
  });
});
