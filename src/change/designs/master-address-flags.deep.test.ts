import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';

function withAddressFlags(masters: number): Topology {
  const design = stackedDesign(masters);
  const value = '10.0.0.21';
  design.cluster.apiServerOptions = [{ name: 'advertise-address', value }];
  design.cluster.controllerManagerOptions = [
    { name: 'bind-address', value },
    { name: 'v', value: '2' },
  ];
  design.cluster.schedulerOptions = [{ name: 'bind-address', value }];
  design.etcdClusters[0]!.options = [
    { name: 'listen-metrics-urls', value: `http://${value}:2381` },
  ];
  return design;
}

it('does not give the first master’s address to the others', () => {
  const { plan, titles } = planWithTexts(withAddressFlags(1), withAddressFlags(3));
  expect(titles).toContain('Add master master-3');
  for (const { topology } of plan.files) {
    const { apiServerOptions, controllerManagerOptions, schedulerOptions } = topology.cluster;
    expect([apiServerOptions, schedulerOptions, topology.etcdClusters[0]?.options]).toEqual([
      [],
      [],
      [],
    ]);
    expect(controllerManagerOptions).toEqual([{ name: 'v', value: '2' }]);
  }
  expect(plan.notes.map((note) => renderMessage(note, 'en'))).toEqual([
    expect.stringContaining('kube-scheduler bind-address=10.0.0.21'),
    expect.stringContaining('firewall'),
  ]);
});

it('keeps the address of the only master', () => {
  const to = withAddressFlags(1);
  to.cluster.kubernetesVersion = '1.35.1';
  expect(planWithTexts(withAddressFlags(1), to).plan.goal.cluster.schedulerOptions).toHaveLength(1);
});
