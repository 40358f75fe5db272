import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../../design/model/message.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { chooseInstaller } from '../../../../testing/designs/distribution-designs.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { explainScenario } from '../explain-scenario.ts';
import { describeHangingRequests } from '../tell-failure.ts';

const stacked = topology().stacked(3).kubeVip('').build();
const external = topology().controlPlanes(3).externalEtcd(3).kubeVip('').build();

function effectOf(design: Topology, lost: string): string {
  const { sides } = explainScenario(indexTopology(design), { failed: [lost] });
  const effect = describeHangingRequests(sides);
  return effect === undefined ? '' : renderMessage(effect, 'en');
}

it.each([
  ['k3s', stacked, 'host-m2', true],
  ['rke2', stacked, 'host-m2', true],
  ['kubekey', stacked, 'host-m2', true],
  ['kubeadm', external, 'host-e2', true],
  ['kubeadm', external, 'host-m2', false],
  ['kubeadm', stacked, 'host-m2', false],
  ['talos', stacked, 'host-m2', false],
] as const)('says whether a healthy holder may drop the VIP (%s, %#)', (id, design, lost, may) => {
  expect(effectOf(chooseInstaller(id, design), lost).includes('if master-1 drops it')).toBe(may);
});

it('covers the failover of 23.8 s that was measured with the timers of k3s', () => {
  const { sides } = explainScenario(indexTopology(chooseInstaller('k3s', stacked)), {
    failed: ['host-m1'],
  });
  expect(sides[0]?.moves[0]?.takes?.max).toBeGreaterThan(23.8);
});

it('calls the lease time assumed only in a running cluster', () => {
  const running = { ...stacked, checks: { ...stacked.checks, running: true } };
  expect(effectOf(running, 'host-m1')).toContain('the assumed 15 s');
  expect(effectOf(stacked, 'host-m1')).toMatch(/^Requests hang for up to \d+ s\.$/);
});
