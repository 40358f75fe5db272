import { expect, it } from 'vitest';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { azureRegions, azureRoundTrip } from './azure-regions.ts';
import { chooseDesigns } from './choose.ts';
import { etcdLatencyWarning } from './describe.ts';
import { goalOfDesign } from './goal-of-design.ts';
import { usualGoal, withZoneKind, zonesNamed, type Goal } from './goal.ts';

const goalWithRegions = (environment: Goal['environment'], ...names: string[]): Goal => ({
  ...usualGoal,
  kind: 'region',
  environment,
  zones: zonesNamed(names),
});
const warningText = (goal: Goal): string => renderMessage(etcdLatencyWarning(goal)!, 'en');
const roundTripsOf = (goal: Goal): readonly number[] =>
  chooseDesigns(goal)[0]!.design.network.roundTripTimes.map(({ milliseconds }) => milliseconds);

it('has a figure for every pair of a continent', () => {
  const figures = azureRegions.flatMap((a) =>
    azureRegions.flatMap((b) => azureRoundTrip(a, b) ?? []),
  );
  expect(figures.filter((each) => each > 0)).toHaveLength(10 * 9 + 8 * 7 + 5 * 4);
});

it('takes the round trips of Azure regions from their source, unless one is given', () => {
  const goal = goalWithRegions('azure', 'westeurope', 'North Europe', 'uk-south');
  expect(roundTripsOf(goal)).toEqual([21, 17, 13]);
  expect(warningText(goal)).toMatch(/waits 13 to 21 ms .*Microsoft/);
  expect(roundTripsOf({ ...goal, roundTrip: 30 })).toEqual([30, 30, 30]);
});

it.each([
  goalWithRegions('aws', 'eu-west-1', 'eu-west-2', 'eu-west-3'),
  goalWithRegions('gcp', 'West Europe', 'North Europe', 'UK South'),
  goalWithRegions('azure', 'West Europe', 'East US', 'Japan East'),
  withZoneKind(usualGoal, 'region'),
])('invents no round trip between regions: $environment', (goal) => {
  expect(roundTripsOf(goal)).toEqual([]);
  expect(warningText(goal)).toContain('Enter the round-trip time');
  expect(goalOfDesign(chooseDesigns(goal)[0]!.design).roundTrip).toBeUndefined();
});

it.each(['azure', 'on-premises'] as const)(
  'needs neither a VIP nor the load balancer of one region: %s',
  (environment) => {
    const choices = chooseDesigns(
      goalWithRegions(environment, 'East US', 'Central US', 'West US 2'),
    );
    expect(choices.map(({ design }) => design.endpoints[0]?.kind)).toEqual([
      'dns',
      'node-proxy',
      'node-proxy',
      'dns',
      'external-lb',
    ]);
    const diagnostics = runDiagnostics(indexTopology(choices[0]!.design));
    expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  },
);

it('renames only the zones that nobody has named', () => {
  const { zones } = withZoneKind({ ...usualGoal, zones: zonesNamed(['zone-a', 'FRA']) }, 'rack');
  expect(zones.map(({ name }) => name)).toEqual(['rack-a', 'FRA']);
});
