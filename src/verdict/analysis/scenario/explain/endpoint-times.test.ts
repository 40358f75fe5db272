import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../../design/model/message.ts';
import { TopologyBuilder, topology } from '../../../../testing/topology-builder.ts';
import { explainScenario } from '../explain-scenario.ts';
import { tellFailure } from '../tell-failure.ts';

function told(design: TopologyBuilder, ...failed: string[]): string {
  const index = indexTopology(design.build());
  const scenario = { failed };
  return renderMessage(
    tellFailure(index, { scenario, report: explainScenario(index, scenario) })!.sentence,
    'en',
  );
}

const bank = () => topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']);

it('does not count the takeover of the company’s load balancer as zero', () => {
  expect(told(bank(), 'zone-a')).toBe(
    'zone-a is lost: requests hang for at least 6 s, plus the takeover of f5',
  );
  expect(told(bank(), 'f5:device-1')).toMatch(
    /requests hang for an unknown time \(the takeover of f5\)$/,
  );
});

it('counts its health check if only a master is lost', () => {
  expect(told(bank(), 'zone-c')).toBe('zone-c is lost: some requests hang for up to 6 s');
});

it.each([
  ['aws', /up to 20 s$/],
  ['gcp', /up to 10 s$/],
  ['other', /plus the time until cloud notices it$/],
] as const)('counts the health check of a load balancer of %s', (provider, expected) => {
  expect(told(topology().stacked(3).cloudLoadBalancer(provider), 'host-m1')).toMatch(expected);
});
