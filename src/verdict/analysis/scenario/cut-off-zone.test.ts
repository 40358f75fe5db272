import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { twoRoomsWith } from '../../../testing/designs/remote-dependencies.ts';
import { inEnglish } from '../../../testing/verdict/tell-scenario.ts';
import { explainScenario } from './explain-scenario.ts';
import { simulateScene } from './simulate-scene.ts';
import { failureHeadlineOf } from './tell-failure.ts';

const through = { office: 'a' };

function lose(design: Topology, ...failed: string[]) {
  const [index, scenario] = [indexTopology(design), { failed }];
  const report = explainScenario(index, scenario);
  return {
    what: inEnglish(failureHeadlineOf(index, { scenario, report })!.what),
    sentence: inEnglish(report.sentence),
    follows: report.sides[0]!.consequences.map(inEnglish).join(' '),
    shapes: Object.fromEntries(simulateScene(index, scenario, report).shapes),
  };
}

it('shows a zone that has lost its only uplink as unreachable, and counts its voter as up', () => {
  const { what, sentence, follows, shapes } = lose(twoRoomsWith({ through }), 'a');
  expect(what).toBe(
    'a is lost. office is still running but unreachable, because its only uplink goes through a.',
  );
  expect(sentence).toContain('3 of 5 voters are up, 2 reachable, 3 needed');
  expect(follows).toContain('Restore the link to office.');
  expect(follows).not.toContain('snapshot');
  expect(shapes).toMatchObject({
    office: { fate: 'unreachable', about: 'a' },
    'host-m5': { fate: 'unreachable' },
    'host-m1': { fate: 'dead' },
    etcd: { up: 3, connected: 2 },
  });
});

it('advises to reconnect before a rebuild if the unreachable voters are not enough', () => {
  expect(lose(twoRoomsWith({ through }), 'a', 'host-m2').follows).toMatch(
    /Restore the link to office before you rebuild etcd\..* rebuild etcd from a surviving member/,
  );
});

it.each([
  ['a', 'dead'],
  ['b', 'dead'],
  ['office', 'unreachable'],
])('shows a host there whose array is in %s as %s', (zone, fate) => {
  const design = twoRoomsWith({ through, arrays: { san: [zone, 'master-5'] } });
  const { sentence, shapes } = lose(design, 'a');
  expect(shapes['host-m5']?.fate).toBe(fate);
  expect(sentence).toContain(`${fate === 'dead' ? 2 : 3} of 5 voters are up`);
});

it('warns that the pods of an unreachable node may still run', () => {
  const design = twoRoomsWith({ through });
  const hosts = design.hosts.map((each) =>
    each.name === 'master-3' ? { ...each, failureDomain: 'b' } : each,
  );
  const { follows } = lose({ ...design, hosts }, 'a');
  expect(follows).toContain('Nodes on failed hosts (master-1, worker-1)');
  expect(follows).toContain('Unreachable nodes (master-5)');
});

it('names the array of a host that stops in another zone', () => {
  expect(lose(twoRoomsWith({ arrays: { san: ['a', 'master-1', 'master-2'] } }), 'a').what).toBe(
    'a is lost. master-2 also goes down, because its disks are on san in a.',
  );
});
