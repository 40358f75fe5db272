import { expect, it } from 'vitest';
import { applyCommand } from '../../commands/apply.ts';
import { survivalGoalOf, survivalGoalToChecks, type Demand } from './survival-goal.ts';
import { profiles } from '../schema/checks.ts';
import { emptyTopology } from '../topology.ts';

const { checks } = emptyTopology('test');

it('profiles are ready goals', () => {
  for (const profile of profiles) {
    const demand = survivalGoalOf({ ...checks, profile });
    expect(survivalGoalToChecks(demand)).toEqual({ profile });
  }
});

it.each<[Demand['survive'], Demand['kind']]>([
  [{ hosts: 2, zones: 1, hostToo: false }, 'zone'],
  [{ hosts: 2, zones: 0, hostToo: false }, 'zone'],
  [{ hosts: 1, zones: 1, hostToo: true }, 'zone'],
  [{ hosts: 1, zones: 1, hostToo: false }, 'rack'],
])('other goals are stored whole: %j of %s', (survive, kind) => {
  expect(survivalGoalOf({ ...checks, ...survivalGoalToChecks({ survive, kind }) })).toEqual({
    survive,
    kind,
  });
});

it('a new profile replaces a goal', () => {
  const topology = emptyTopology('test');
  topology.checks.goal = { hosts: 2, zones: 1 };
  const patch = { profile: 'production' } as const;
  const changed = applyCommand(topology, { type: 'update-settings', part: 'checks', patch });
  expect(changed.ok && changed.topology.checks).toEqual({ ...checks, profile: 'production' });
});
