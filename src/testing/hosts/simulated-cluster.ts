import { expect, onTestFinished } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { withAddressesByName } from '../plans/planned.ts';
import { simulatedHosts } from './simulated-hosts.ts';
import { saveState } from './simulated-state.ts';
import { topology } from '../topology-builder.ts';

export type SimulatedHosts = ReturnType<typeof simulatedHosts>;

/** The cluster “shop”, behind two load balancers. */
export function shopDesign(masters: number, workers: number, external = false): Topology {
  const bare = topology().cluster({ clusterName: 'shop' });
  const nodes = external ? bare.controlPlanes(masters).externalEtcd(3) : bare.stacked(masters);
  const vrrp = { authentication: true, vrrpVersion: 2 } as const;
  return withAddressesByName(
    nodes.workers(workers).loadBalancers(2).vip('10.0.0.100', vrrp).build(),
  );
}

/**
 * Creates uninstalled simulated hosts for one test. The test fails if a script records a harmful
 * action in `harm`.
 */
export function hostsWithHarmCheck(design: Topology): SimulatedHosts {
  const hosts = simulatedHosts(design);
  onTestFinished(() => {
    const harm = hosts.read('harm');
    hosts.remove();
    expect(harm).toBeUndefined();
  });
  return hosts;
}

/** Returns a script's output. Throws with that output if the exit status is not `status`. */
export function expectExitStatus(status: number, ran: ReturnType<SimulatedHosts['setup']>): string {
  if (ran.status !== status) throw new Error(`Status ${ran.status}, not ${status}:\n${ran.said}`);
  return ran.said;
}

const installations = new Map<string, ReturnType<typeof saveState>>();

/** Simulated hosts after `setup.sh`. It runs once for each design, and later tests get a copy. */
export function installedHosts(design: Topology): SimulatedHosts {
  const hosts = hostsWithHarmCheck(design);
  const key = JSON.stringify(design);
  const copyTo = installations.get(key);
  if (copyTo === undefined) {
    expectExitStatus(0, hosts.setup());
    installations.set(key, saveState(hosts));
  } else copyTo(hosts);
  return hosts;
}

/** The number of the first step of `setup.sh` whose title has these words. */
export const setupStepNumber = (hosts: SimulatedHosts, title: string): string =>
  hosts.steps.find((step) => step.title.includes(title))?.number ?? '';
