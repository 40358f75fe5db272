import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { stackedThreeZones } from '../../../design/model/templates/stacked-3-zones.ts';
import { explainScenario } from './explain-scenario.ts';
import type { ExampleOf } from './scenario-report.ts';
import { failureHeadlineOf, headlineDetails } from './tell-failure.ts';

const index = indexTopology(stackedThreeZones.build());

function headlineTexts(names: readonly string[], example?: ExampleOf): readonly string[] {
  const { hosts, failureDomains } = index.topology;
  const failed = names.map(
    (name) => [...hosts, ...failureDomains].find((each) => each.name === name)?.id ?? name,
  );
  const scenario = { failed };
  const headline = failureHeadlineOf(index, {
    scenario,
    report: explainScenario(index, scenario),
    example,
  });
  return [headline?.result, headline && headlineDetails(headline)].flatMap((each) =>
    each === undefined ? [] : [renderMessage(each, 'en')],
  );
}

describe('failureHeadlineOf', () => {
  it.each<[names: readonly string[], said: readonly string[]]>([
    [[], []],
    [['worker-1'], ['The API stays up', 'worker-1 is lost.']],
    [
      ['zone-a'],
      [
        'The API stays up',
        'zone-a is lost. Requests hang for up to 10 s. Until zone-a recovers, losing any other control plane host takes the API down.',
      ],
    ],
    [
      ['lb-1'],
      [
        'The API stays up',
        'lb-1 is lost. Requests hang for up to 4 s. Until lb-1 recovers, one more failure could take the API down.',
      ],
    ],
    [
      ['master-1', 'master-2'],
      [
        'The API goes down',
        'master-1 and master-2 are lost. The API comes back when one of them recovers. Until then, nothing can be deployed, scaled or rescheduled.',
      ],
    ],
  ])('says of %j: %j', (names, said) => {
    expect(headlineTexts(names)).toEqual(said);
  });

  it('speaks of one of a layer, if the user asked for that', () => {
    expect(headlineTexts(['master-1'], 'control-plane')[1]).toMatch(
      /^One master is lost\. Requests hang/,
    );
  });

  it('tells what each side of a partition has', () => {
    const scenario = { failed: [], cuts: [['zone-a']] };
    const headline = failureHeadlineOf(index, {
      scenario,
      report: explainScenario(index, scenario),
    });
    expect(renderMessage(headline!.result, 'en')).toBe('The API is down for some clients');
    expect(renderMessage(headline!.sentence, 'en')).toBe('zone-a is isolated');
    expect(renderMessage(headline!.note!, 'en')).toMatch(/^From zone-a: the API goes down\. From /);
  });
});

it('names what has returned, because the seconds are those of its return', () => {
  const scenario = { failed: ['zone-a'] };
  const report = explainScenario(index, scenario, { failed: ['zone-a', 'zone-b'] });
  expect(renderMessage(failureHeadlineOf(index, { scenario, report })!.what, 'en')).toBe(
    'zone-a is lost, and zone-b has recovered.',
  );
});

it('promises no return of an API that fails without the loss', () => {
  const design = stackedThreeZones.build();
  for (const each of design.components) if (each.kind === 'load-balancer') each.mode = 'http';
  const broken = indexTopology(design);
  const scenario = { failed: [design.hosts.find(({ name }) => name === 'master-1')!.id] };
  const headline = failureHeadlineOf(broken, {
    scenario,
    report: explainScenario(broken, scenario),
  });
  expect(renderMessage(headlineDetails(headline!), 'en')).toBe(
    'master-1 is lost. Requests fail even when everything is up.',
  );
});
