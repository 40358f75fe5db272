import { describe, expect, it } from 'vitest';
import { neverFails, type Structure } from './structure.ts';
import { StructureFunction } from './structure-function.ts';

/**
 * Units: 1–3 voters, 4–5 apiservers, 6–7 proxies, 8–9 keepalived, 10 a link, 11 the VIP,
 * 12 the space of etcd, 13–14 controller managers, 15–16 schedulers.
 */
const structure: Structure = {
  unitCount: 17,
  broken: new Int32Array(),
  clusters: [{ voters: Int32Array.of(1, 2, 3), quorum: 2, inUse: true, space: 12 }],
  masters: [
    {
      apiserver: 4,
      cluster: 0,
      routes: [{ link: neverFails, voters: Int32Array.of(1) }],
      controllerManager: 13,
      scheduler: 15,
    },
    {
      apiserver: 5,
      cluster: 0,
      routes: [{ link: 10, voters: Int32Array.of(1, 2, 3) }],
      controllerManager: 14,
      scheduler: 16,
    },
  ],
  balancers: [
    {
      proxy: 6,
      keepalived: 8,
      checks: 'readyz',
      reportsBackends: true,
      masters: Int32Array.of(0, 1),
      links: Int32Array.of(neverFails, neverFails),
      actives: 1,
    },
    {
      proxy: 7,
      keepalived: 9,
      checks: 'port',
      reportsBackends: true,
      masters: Int32Array.of(0, 1),
      links: Int32Array.of(neverFails, neverFails),
      actives: 2,
    },
  ],
  endpointTargets: [
    {
      kind: 'vip',
      unit: 11,
      clients: neverFails,
      homes: new Int32Array(0),
      targets: [
        { balancer: 0, master: -1, link: neverFails, kubeVip: neverFails },
        { balancer: 1, master: -1, link: neverFails, kubeVip: neverFails },
      ],
    },
  ],
};

function runWithFailed(...units: number[]): StructureFunction {
  const fn = new StructureFunction(structure);
  fn.fail(Int32Array.from(units));
  fn.run();
  return fn;
}

describe('StructureFunction', () => {
  it('counts voters, usable masters and serving endpoints', () => {
    const fn = runWithFailed();
    expect([...fn.votersUp]).toEqual([3]);
    expect([...fn.usable]).toEqual([1, 1]);
    expect([...fn.balancerServes]).toEqual([1, 1]);
    expect([...fn.holder]).toEqual([0]);
    expect(fn.survives).toBe(true);
  });

  it('checks one master by its own member, and the other by any linked one', () => {
    expect([...runWithFailed(1).usable]).toEqual([0, 1]);
    expect([...runWithFailed(10).usable]).toEqual([1, 0]);
    expect([...runWithFailed(1, 2).usable]).toEqual([0, 0]);
  });

  it('distinguishes a share of failed requests from an outage', () => {
    // The second load balancer holds the VIP. Its health check misses that one of two masters has
    // lost etcd.
    const fn = runWithFailed(8, 1);
    expect(fn.serves).toBe(true);
    expect(fn.share).toBe(1 / 2);
    expect(fn.survives).toBe(false);
    expect(runWithFailed(8, 1, 2)).toMatchObject({ serves: false, stale: true });
    expect(runWithFailed(1, 2)).toMatchObject({ serves: false, stale: false });
    expect(runWithFailed(11)).toMatchObject({ serves: false, stale: false });
  });

  it('is not stale while another endpoint serves', () => {
    const direct = {
      kind: 'direct',
      unit: neverFails,
      clients: neverFails,
      homes: new Int32Array(0),
    } as const;
    const fn = new StructureFunction({
      ...structure,
      endpointTargets: [0, 1].map((at) => ({
        ...direct,
        targets: [{ balancer: -1, master: at, link: neverFails, kubeVip: neverFails }],
      })),
    });
    fn.fail(Int32Array.of(1));
    fn.run();
    expect([...fn.endpointTargetStale]).toEqual([1, 0]);
    expect(fn).toMatchObject({ serves: true, stale: false });
  });

  it('answers reads but takes no writes while etcd is out of space', () => {
    const fn = runWithFailed(12);
    expect(fn).toMatchObject({ survives: true, outOfSpace: true, writable: false });
    expect(fn).toMatchObject({ controllerManager: false, scheduler: false });
    expect(runWithFailed(1)).toMatchObject({ writable: true, outOfSpace: false });
  });

  it('has working controllers while a usable master runs them', () => {
    expect(runWithFailed()).toMatchObject({ controllerManager: true, scheduler: true });
    expect(runWithFailed(13, 16)).toMatchObject({ controllerManager: true, scheduler: true });
    expect(runWithFailed(13, 14)).toMatchObject({ controllerManager: false, scheduler: true });
    // The first master has no etcd. The load balancers do not matter.
    expect(runWithFailed(1, 14, 6, 7)).toMatchObject({ controllerManager: false, scheduler: true });
  });

  it('gives a kube-vip address only to a member that can renew its lease', () => {
    const kubeVip: Structure = {
      ...structure,
      unitCount: 19,
      endpointTargets: [
        {
          kind: 'kube-vip',
          unit: 11,
          clients: neverFails,
          homes: new Int32Array(0),
          targets: [0, 1].map((master) => ({
            balancer: -1,
            master,
            link: neverFails,
            kubeVip: 17 + master,
          })),
        },
      ],
    };
    const after = (...units: number[]): StructureFunction => {
      const fn = new StructureFunction(kubeVip);
      fn.fail(Int32Array.from(units));
      fn.run();
      return fn;
    };
    expect([...after().holder]).toEqual([0]);
    expect([...after(17).holder]).toEqual([1]);
    expect(after(17, 5)).toMatchObject({ serves: false });
    expect(after(12)).toMatchObject({ serves: false, outOfSpace: true });
  });

  it('reverts failures in any order, even if they overlap', () => {
    const fn = new StructureFunction(structure);
    const [zone, host] = [Int32Array.of(1, 2, 4), Int32Array.of(2, 4)];
    fn.fail(zone);
    fn.fail(host);
    fn.repair(zone);
    fn.run();
    expect([...fn.votersUp]).toEqual([2]);
    expect(fn.isUp(4)).toBe(false);
    fn.repair(host);
    fn.run();
    expect([...fn.votersUp]).toEqual([3]);
    expect(fn.dead.every((count) => count === 0)).toBe(true);
  });
});
