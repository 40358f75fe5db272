import { describe, expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { evaluateScenario } from './evaluate.ts';
import { connectivityOf } from './structure/reach.ts';
import type { Scenario, SideState } from './verdict.ts';

const statesAfterCuts = (builder: TopologyBuilder, ...cuts: string[][]): readonly SideState[] =>
  evaluateScenario(indexTopology(builder.build()), { failed: [], cuts });

/** zone-a: m1, lb1 · zone-b: m2, lb2 · zone-c: m3. */
const stacked = (): TopologyBuilder =>
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100');

describe('an isolated location', () => {
  it('is described from inside and outside', () => {
    const [inside, outside] = statesAfterCuts(stacked(), ['zone-a']);
    expect(inside).toMatchObject({
      hosts: ['host-m1', 'host-lb1'],
      api: 'unavailable',
      causes: ['no-quorum'],
      vipHolders: [{ holder: 'lb1' }],
    });
    expect(outside).toMatchObject({ api: 'degraded', vipHolders: [{ holder: 'lb2' }] });
  });

  it('changes nothing if nothing else exists, or for an unknown location', () => {
    const one = topology().zones(1).stacked(3).loadBalancers(2).vip('');
    expect(statesAfterCuts(one, ['zone-a'])).toHaveLength(1);
    expect(statesAfterCuts(stacked(), ['nowhere'])).toHaveLength(1);
    expect(statesAfterCuts(stacked(), ['zone-a', 'nowhere'])).toHaveLength(1);
    expect(statesAfterCuts(stacked(), ['zone-a', 'zone-a'])).toHaveLength(1);
    expect(statesAfterCuts(topology(), ['zone-a'])).toMatchObject([{ hosts: [] }]);
  });

  it('can be inside another location, which loses contact to it', () => {
    const states = statesAfterCuts(stacked(), ['zone-a', 'host-m1']);
    expect(states.map(({ hosts }) => hosts)).toEqual([
      ['host-lb1'],
      ['host-m1'],
      ['host-m2', 'host-m3', 'host-lb2'],
    ]);
  });
});

describe('two disconnected locations', () => {
  it('leave the etcd leader in the first, and the members of the second without one', () => {
    const one = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2, { in: ['zone-c'] })
      .vip('');
    const seen = (scenario: Omit<Scenario, 'failed'>) =>
      evaluateScenario(indexTopology(one.build()), { failed: [], ...scenario }).map(
        ({ api, usableControlPlanes }) => `${api} ${usableControlPlanes.join()}`,
      );
    expect(new Set(seen({ cuts: [['zone-a', 'zone-b']] }))).toEqual(new Set(['degraded m1,m3']));
    expect(new Set(seen({ cuts: [['zone-b', 'zone-a']] }))).toEqual(new Set(['degraded m2,m3']));
    expect(new Set(seen({ cuts: [['zone-a', 'zone-b']], leaderIn: 'zone-c' }))).toEqual(
      new Set(['available m1,m2,m3']),
    );
  });

  it('fail the requests that masters send to a member without a leader', () => {
    const external = topology().zones(3).controlPlanes(3).externalEtcd(3).loadBalancers(1).vip('');
    const [state] = statesAfterCuts(external, ['host-e1', 'host-e2']);
    expect(state).toMatchObject({
      api: 'partial',
      etcd: [{ up: 2, quorum: true, split: { leader: 'host-e1', leaderless: ['host-e2'] } }],
      usableControlPlanes: ['m1', 'm2', 'm3'],
    });
    expect(state?.failingShare).toBeCloseTo(1 / 3);
  });

  it('reduce the quorum to those that reach the leader', () => {
    const four = topology().zones(4).stacked(4).loadBalancers(1).vip('');
    // e1 stays the leader, although e3 and e4 reach all.
    expect(statesAfterCuts(four, ['zone-a', 'zone-b'])[0]?.etcd).toMatchObject([
      { up: 3, quorum: true },
    ]);
    // Two pairs that are connected only through a host without a member, so no member reaches three
    // of four.
    const pairs = [
      ['zone-a', 'zone-c'],
      ['zone-b', 'zone-d'],
      ['zone-a', 'zone-b'],
      ['zone-c', 'zone-d'],
    ];
    for (const { etcd, causes } of statesAfterCuts(four.host('between'), ...pairs)) {
      expect(etcd).toMatchObject([{ up: 4, quorum: false }]);
      expect(causes).toContain('no-quorum');
    }
  });

  it('give the VIP two holders if the load balancers cannot reach each other', () => {
    const states = statesAfterCuts(stacked(), ['host-lb1', 'host-lb2']);
    expect(states.map(({ hosts, vipHolders }) => [hosts, vipHolders[0]?.holder])).toEqual([
      [['host-lb1'], 'lb1'],
      [['host-lb2'], 'lb2'],
      [['host-m1', 'host-m2', 'host-m3'], 'lb1'],
    ]);
    // The masters reach both holders of the VIP, so their connections break.
    expect(states.map(({ api }) => api)).toEqual(['degraded', 'degraded', 'unavailable']);
    expect(states[2]?.vipHolders).toEqual([{ endpoint: 'vip', holder: 'lb1', others: ['lb2'] }]);
  });

  it('take the VIP from clients that cannot reach its holder', () => {
    const states = statesAfterCuts(stacked(), ['host-lb1', 'zone-c']);
    const ofZoneC = states.find(({ hosts }) => hosts.includes('host-m3'));
    // lb2 receives advertisements from lb1 and does not take the VIP.
    expect(ofZoneC).toMatchObject({
      api: 'unavailable',
      causes: ['no-endpoint'],
      vipHolders: [{ holder: null }],
    });
  });

  it('let a load balancer use only the masters that it reaches', () => {
    const states = statesAfterCuts(stacked(), ['host-lb1', 'host-m1'], ['host-lb1', 'host-m2']);
    expect(states.at(-1)).toMatchObject({ api: 'degraded', lostSpares: ['control-plane'] });
    const none = statesAfterCuts(
      stacked(),
      ['host-lb1', 'host-m1'],
      ['host-lb1', 'host-m2'],
      ['host-lb1', 'host-m3'],
    );
    // keepalived checks only the load balancer on its host, so the VIP stays where no master is
    // reachable.
    expect(none.find(({ hosts }) => hosts.includes('host-lb2'))).toMatchObject({
      api: 'unavailable',
      causes: ['no-control-plane'],
      vipHolders: [{ holder: 'lb1' }],
    });
  });

  it('move the VIP if keepalived checks the masters and reaches none', () => {
    const checked = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100', { check: 'backends' });
    const cuts = ['host-m1', 'host-m2', 'host-m3'].map((master) => ['host-lb1', master]);
    const seen = (states: ReturnType<typeof statesAfterCuts>) =>
      states
        .filter(({ hosts }) => !hosts.includes('host-lb1'))
        .map(({ api, vipHolders }) => [api, vipHolders[0]?.holder]);
    expect(seen(statesAfterCuts(checked, ...cuts))).toEqual([
      ['degraded', 'lb2'],
      ['degraded', 'lb2'],
    ]);
  });

  it('leave a kube-vip address with its single holder', () => {
    const kubeVip = topology().zones(3).stacked(3).kubeVip('');
    const states = statesAfterCuts(kubeVip, ['zone-a', 'zone-b']);
    expect(states.map(({ api, vipHolders }) => [api, vipHolders[0]?.holder])).toEqual([
      ['degraded', 'm1'],
      ['unavailable', null],
      ['degraded', 'm1'],
    ]);
  });
});

describe('connectivityOf', () => {
  it('puts hosts that reach the same others on one side, in the given order', () => {
    const index = indexTopology(stacked().build());
    const cuts = [
      ['zone-b', 'zone-c'],
      ['zone-a', 'zone-b'],
    ];
    const reach = connectivityOf(index, { failed: [], cuts });
    expect(reach.sides).toEqual([
      ['host-m2', 'host-lb2'],
      ['host-m1', 'host-m3', 'host-lb1'],
    ]);
    expect(reach.reaches(reach.sideOf('host-m1'), reach.sideOf('host-m2'))).toBe(false);
    expect(reach.connected(0, 1)).toBe(false);
    expect(reach.reaches(0, reach.sideOf(undefined))).toBe(true);
  });

  it('knows which locations are connected through a third one', () => {
    const index = indexTopology(stacked().build());
    const reach = connectivityOf(index, { failed: [], cuts: [['zone-a', 'zone-b']] });
    expect(reach.sides).toHaveLength(3);
    expect(reach.reaches(0, 1)).toBe(false);
    expect(reach.connected(0, 1)).toBe(true);
  });

  it('is limited, however many partitions there are', () => {
    const hosts = topology();
    for (let i = 0; i < 1000; i += 1) hosts.host(`h${i}`);
    const index = indexTopology(hosts.build());
    const cuts = index.topology.hosts.map(({ id }) => [id]);
    expect(connectivityOf(index, { failed: [], cuts }).sides).toHaveLength(257);
    expect(evaluateScenario(index, { failed: [], cuts })).toHaveLength(257);
  });
});
