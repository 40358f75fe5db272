import { describe, expect, it } from 'vitest';
import { stackedInThreeZones, scenarioTexts } from '../../../../testing/verdict/tell-scenario.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { explainScenarioSteps } from '../explain-scenario.ts';

describe('VIPs', () => {
  it('move after three adverts and the skew of the next holder', () => {
    for (const failed of ['host-lb1', 'lb1', 'lb1:keepalived', 'zone-a']) {
      const [told] = scenarioTexts(stackedInThreeZones(), { failed: [failed] });
      // skew = (256 − 100) / 256 s; measured with real programs: 3.4 s.
      expect(told?.moves).toEqual(['vip: lb1 > lb2, 2.6–3.6 s']);
      expect(told?.why).toEqual([
        'lb-2 receives no advertisements for up to 3 × advert_int 1 s + skew 0.61 s (skew = (256 − priority 100) / 256 × advert_int)',
      ]);
    }
  });

  it('move after the failed checks if only the proxy fails', () => {
    const [told] = scenarioTexts(stackedInThreeZones(), { failed: ['lb1:proxy'] });
    // Measured with real programs: 6.2 s.
    expect(told?.moves).toEqual(['vip: lb1 > lb2, 4.6–6.6 s']);
    expect(told?.why[0]).toMatch(/^The check on lb-1 fails 3 times, 2 s apart\. lb-2 then takes/);
  });

  it('move after HAProxy and keepalived detect that no master is reachable', () => {
    const checked = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100', { check: 'backends' });
    const cuts = ['host-m1', 'host-m2', 'host-m3'].map((master) => ['host-lb1', master]);
    const told = scenarioTexts(checked, { cuts }).find(({ moves }) => moves.length > 0);
    // HAProxy drops the masters in 2–10 s. Then keepalived's check fails in 4–6 s, and the VRRP
    // skew adds 0.6 s.
    expect(told?.moves).toEqual(['vip: lb1 > lb2, 6.6–16.6 s']);
    expect(told?.why).toEqual([
      'HAProxy on lb-1 can no longer reach any master (3 failed checks). The keepalived check on that host then fails 3 times, 2 s apart, and lb-2 takes over',
    ]);
    const unchecked = scenarioTexts(stackedInThreeZones(), { cuts }).flatMap(({ moves }) => moves);
    expect(unchecked.filter((move) => move.includes('> lb2'))).toEqual([]);
  });

  it('stay where they are when the first load balancer comes back', () => {
    const [told] = scenarioTexts(stackedInThreeZones(), { failed: [] }, { failed: ['lb1'] });
    expect(told).toMatchObject({ moves: [], stays: ['vip: lb2'] });
    expect(told?.follows).toBe(
      'lb-2 keeps vip for as long as it stays up, because keepalived is set to nopreempt.',
    );
  });

  it('return with the next running load balancer and are lost with the last', () => {
    const both = { failed: ['lb1', 'lb2'] };
    expect(scenarioTexts(stackedInThreeZones(), both)[0]?.moves).toEqual([
      'vip: lb1 > null, for good',
    ]);
    // The check succeeds twice, then three advertisement intervals and a skew of (256 − 110) / 256
    // s pass.
    expect(scenarioTexts(stackedInThreeZones(), { failed: ['lb2'] }, both)[0]?.moves).toEqual([
      'vip: null > lb1, 5.6–7.6 s',
    ]);
  });

  it('move as the settings of the VIP say', () => {
    const withVip = (patch: Partial<VipEndpoint>) =>
      topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100', patch);
    const moved = (patch: Partial<VipEndpoint>, failed: string, before?: string) =>
      scenarioTexts(
        withVip(patch),
        { failed: failed === '' ? [] : [failed] },
        before === undefined ? undefined : { failed: [before] },
      )[0]?.moves;
    const proxy = 'lb1:proxy';
    expect(moved({ checkInterval: 1, checkFall: 2 }, proxy)).toEqual(['vip: lb1 > lb2, 1.6–2.6 s']);
    expect(moved({ advertInterval: 5 }, 'lb1')).toEqual(['vip: lb1 > lb2, 13–18 s']);
    // One weight exceeds the difference between 110 and 100, the other does not.
    expect(moved({ preempt: true, checkWeight: -20 }, proxy)).toEqual([
      'vip: lb1 > lb2, 6.6–9.6 s',
    ]);
    expect(moved({ preempt: true, preemptDelay: 30, checkWeight: -20 }, proxy)).toEqual([
      'vip: lb1 > lb2, 36.6–39.6 s',
    ]);
    for (const stuck of [
      { preempt: true, checkWeight: -10 },
      { checkWeight: -20 },
      { check: 'none' },
      { check: 'api-server' },
    ] as const) {
      for (const dead of [proxy, 'lb1']) {
        const [told] = scenarioTexts(withVip(stuck), { failed: [dead] });
        expect(told?.moves).toEqual([]);
        expect(told?.sentence).toContain('API is unavailable');
        expect(told?.follows).toContain(
          'lb-1 still holds vip although its load balancer has failed',
        );
      }
      expect(moved(stuck, 'host-lb1')).toEqual(['vip: lb1 > lb2, 2.6–3.6 s']);
    }
    expect(moved({ preempt: true }, '', 'lb1')).toEqual(['vip: lb2 > lb1, 5.6–7.6 s']);
    expect(moved({ preempt: true, check: 'none' }, '', 'host-lb1')).toEqual([
      'vip: lb2 > lb1, 3.6–3.6 s',
    ]);
    expect(moved({ preempt: true, preemptDelay: 60 }, '', 'lb1')).toEqual([
      'vip: lb2 > lb1, 65.6–67.6 s',
    ]);
    // The weight exceeds the difference between 110 and 100, but not between 100 and 20.
    const three = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(3)
      .vip('10.0.0.100', { preempt: true, checkWeight: -20 })
      .with(({ components }) => {
        const third = components.find(({ id }) => id === 'lb3');
        if (third?.kind === 'load-balancer') third.priority = 20;
      });
    const [stays] = scenarioTexts(three, { failed: ['lb1', 'lb2:proxy'] }, { failed: ['lb1'] });
    expect(stays?.moves).toEqual(['vip: lb2 > lb3, for good']);
    expect(stays?.why[0]).toContain('until you move the VIP manually');
    // keepalived ignores nopreempt on the host that starts as MASTER.
    expect(moved({ initialState: 'master' }, '', 'lb1')).toEqual(['vip: lb2 > lb1, 5.6–7.6 s']);
  });

  it('of kube-vip move when the lease has run out', () => {
    const kubeVip = topology().stacked(3).kubeVip('');
    const moved = scenarioTexts(kubeVip, { failed: ['m1:kube-vip'] });
    expect(moved[0]?.moves).toEqual(['kube-vip: m1 > m2, 13–26.8 s']);
    const [back] = scenarioTexts(kubeVip, { failed: [] }, { failed: ['m1'] });
    expect(back).toMatchObject({ moves: [], stays: ['kube-vip: m2'] });
    const lost = { failed: ['e1', 'e2'] };
    expect(scenarioTexts(kubeVip, lost)[0]?.moves).toEqual(['kube-vip: m1 > null, for good']);
    expect(scenarioTexts(kubeVip, { failed: [] }, lost)[0]?.moves).toEqual([
      'kube-vip: null > m1, 0–7.4 s',
    ]);
  });
});

describe('explainScenarioSteps', () => {
  it('remembers where a VIP has moved', () => {
    const index = indexTopology(stackedInThreeZones().build());
    const steps = [
      { action: 'fail', targets: ['lb1'] },
      { action: 'restore', targets: ['lb1'] },
      { action: 'fail', targets: ['m3'] },
      { action: 'fail', targets: ['zone-b'] },
      { action: 'restore', targets: ['zone-b'] },
    ] as const;
    const told = [
      ...explainScenarioSteps(
        index,
        steps.map(({ action, targets }) => ({ action, targets: [...targets] })),
      ),
    ].map(({ sides: [side] }) => [
      side?.moves.map(({ from, to }) => `${from} > ${to}`).join() ?? '',
      side?.unmoved.map(({ holder }) => holder).join() ?? '',
    ]);
    expect(told).toEqual([
      ['lb1 > lb2', ''],
      ['', 'lb2'],
      ['', 'lb2'],
      ['lb2 > lb1', ''],
      ['', ''],
    ]);
  });
});
