import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { computeTolerance } from './compute-tolerance.ts';
import { explainScenario } from './scenario/explain-scenario.ts';
import { failureHeadlineOf } from './scenario/tell-failure.ts';
import { simulateScene } from './scenario/simulate-scene.ts';

const withNodeProxies = (): TopologyBuilder =>
  topology().zones(3).stacked(3).workers(3).nodeProxy();

function explainFailure(design: TopologyBuilder, ...failed: string[]) {
  const index = indexTopology(design.build());
  const scenario = { failed };
  const report = explainScenario(index, scenario);
  const [side] = report.sides;
  const renderAll = (messages: readonly Parameters<typeof renderMessage>[0][] = []): string[] =>
    messages.map((each) => renderMessage(each, 'en'));
  return {
    api: report.api,
    outcome: renderAll([failureHeadlineOf(index, { scenario, report })!.sentence])[0],
    sentence: renderMessage(report.sentence, 'en'),
    consequences: renderAll(side?.consequences),
    interruptions: renderAll(side?.interruptions.map(({ what }) => what)),
    shapes: simulateScene(index, scenario, report).shapes,
  };
}

describe('a proxy on each node', () => {
  it('survives any host and any zone without a load balancer', () => {
    const { tolerates } = computeTolerance(indexTopology(withNodeProxies().build()));
    expect([tolerates.host?.tolerated, tolerates.zone?.tolerated]).toEqual([1, 1]);
  });

  it('leaves only its own node without the API when it fails', () => {
    const { api, outcome, sentence, consequences, shapes } = explainFailure(
      withNodeProxies(),
      'w1:proxy',
    );
    expect(api).toBe('available');
    expect(outcome).toMatch(/: the API stays up$/);
    expect(sentence).toBe('The API serves reads and writes. Only worker-1 cannot reach the API.');
    expect(consequences.join(' ')).toContain(
      'The proxy on worker-1 has failed. The pods there keep',
    );
    expect(shapes.get('w1')).toMatchObject({ fate: 'unusable' });
    expect(shapes.has('w2')).toBe(false);
  });

  it('tries another master after its timeout', () => {
    const { api, interruptions, consequences } = explainFailure(withNodeProxies(), 'host-m2');
    expect(api).toBe('degraded');
    expect(interruptions.join(' ')).toContain('wait up to 2 s');
    expect(consequences.join(' ')).not.toContain('kubectl');
  });

  it('tells that kubectl outside uses the first master', () => {
    const { consequences } = explainFailure(withNodeProxies(), 'host-m1');
    expect(consequences.join(' ')).toContain('no longer connect to master-1');
  });

  it('leaves another endpoint to clients outside', () => {
    const design = withNodeProxies().loadBalancers(1).vip('10.0.0.100');
    const { api, consequences } = explainFailure(design, 'lb1');
    expect(api).toBe('available');
    expect(consequences.join(' ')).toContain('no longer connect to');
  });
});
