import { expect, it } from 'vitest';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import {
  withAddressesByName,
  planWithTexts,
  stackedDesign,
} from '../../../testing/plans/planned.ts';
import { replayPlan } from '../../../testing/plans/replay-plan.ts';

const vip = '10.0.0.100';
const kubeVipDesign = (masters: number, address = vip): Topology =>
  withAddressesByName(topology().stacked(masters).kubeVip(address).build());
const balancersOnMasters = (): Topology =>
  withAddressesByName(topology().stacked(3).loadBalancersOnMasters().vip(vip).build());
const balancersOnPort = (port: number): Topology => {
  const design = stackedDesign(3);
  for (const each of design.components) if (each.kind === 'load-balancer') each.port = port;
  return design;
};

it.each([
  ['a pair to kube-vip, with more masters', stackedDesign(3), kubeVipDesign(5)],
  ['kube-vip to a pair', kubeVipDesign(3), stackedDesign(5)],
  ['a pair to load balancers on the masters', stackedDesign(3), balancersOnMasters()],
  ['load balancers on the masters to a pair', balancersOnMasters(), stackedDesign(3)],
  ['one port to another', stackedDesign(3), balancersOnPort(8443)],
  ['kube-vip to kube-vip with another address', kubeVipDesign(3), kubeVipDesign(3, '10.0.0.101')],
])('loses the API in only one step from %s', (_, from, to) => {
  const { plan } = planWithTexts(from, to);
  expect(plan.steps.filter(({ losesApi }) => losesApi)).toMatchObject([{ kind: 'hand-over-vip' }]);
  expect(plan.steps.filter(({ after }) => after.api === 'unavailable')).toEqual([]);
  expect(replayPlan(from, plan)).toEqual([]);
});

it('moves the clients to the new port before kubeadm needs the API', () => {
  const [step] = planWithTexts(stackedDesign(3), balancersOnMasters()).steps('hand-over-vip');
  expect(step?.run).toMatch(
    /install\.sh[^]*lb-1 '.*disable --now keepalived[^]*lb-2 '.*disable --now keepalived[^]*admin\.conf[^]*upload-config/,
  );
});

it('does not count a working VIP as lost because the target design is in a cloud', () => {
  const to = withAddressesByName(topology().stacked(3).cloudLoadBalancer('aws').build());
  const { steps } = planWithTexts(stackedDesign(3), to).plan;
  expect(steps.filter(({ after }) => after.api === 'unavailable')).toEqual([]);
});

it('takes kubeconfigs and ConfigMaps back to the old port, after the old endpoint has started', () => {
  const [step] = planWithTexts(balancersOnPort(6443), balancersOnPort(8443)).steps('hand-over-vip');
  const lines = step?.undo.split('enable --now keepalived')[2]?.split('\n') ?? [];
  const back = lines.filter((line) => /:8443#\S+:6443#/.test(line)).join('\n');
  for (const name of ['*admin.conf', '/*.conf', 'cluster-info', 'kube-proxy', 'kubeadm-config'])
    expect(back).toContain(name);
});
