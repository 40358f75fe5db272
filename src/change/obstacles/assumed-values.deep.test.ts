import { expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { growLayer } from '../../design/commands/layers/grow.ts';
import { planConfirmValue } from '../../design/commands/document/confirm-value.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { unfilledValuesOf } from '../../design/site/open-values.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

const inventory =
  '[kube_control_plane]\ncp1 ip=10.0.0.11\ncp2 ip=10.0.0.12\ncp3 ip=10.0.0.13\n[kube_node]\nw1 ip=10.0.0.21\n';

const withMoreMasters = (design: Topology): Topology => {
  const draft = new DesignDraft(indexTopology(design));
  growLayer(draft, 'control-plane');
  return draft.index.topology;
};

it('has no steps while the networks of an import are guesses', async () => {
  const { topology: running } = await importFiles({ 'hosts.ini': inventory });
  const { plan, obstacles } = planWithTexts(running, withMoreMasters(running));
  expect(plan.steps).toEqual([]);
  expect(obstacles).toEqual([expect.stringMatching(/Kubernetes version, Pod CIDR, Service CIDR/)]);
});

it('does not move clients away from a name that it made up', () => {
  const running = topology()
    .stacked(3)
    .workers(1)
    .nodeProxy()
    .cluster({ endpoint: '' })
    .with(({ checks }) => void (checks.unknown = [{ fact: 'endpoint' }]))
    .build();
  const target = topology()
    .stacked(3)
    .workers(1)
    .externalLoadBalancer()
    .cluster({ endpoint: 'api.bank.example' })
    .build();
  const { plan, obstacles } = planWithTexts(running, target);
  expect(plan.steps).toEqual([]);
  expect(obstacles).toEqual([
    expect.stringContaining(
      'the running design does not specify which name or address the nodes use to reach the API',
    ),
  ]);
});

it('does not give a new master of a real cluster an address that it chose', () => {
  const running = stackedDesign(3);
  const target = withMoreMasters(running);
  expect(planWithTexts(running, target).obstacles).toEqual([
    expect.stringContaining('Address of master-4'),
  ]);
  const [address, name] = unfilledValuesOf(indexTopology(target)).map((open) =>
    planConfirmValue(target, open)!,
  );
  expect(planWithTexts(running, runCommands(target, address!)).obstacles).toEqual([
    expect.stringContaining('Name of master-4'),
  ]);
  expect(planWithTexts(running, runCommands(target, address!, name!)).obstacles).toEqual([]);
});

it('shows the steps between two templates', () => {
  const template = templateById('stacked-3-zones')!.build();
  expect(planWithTexts(template, withMoreMasters(template)).obstacles).toEqual([]);
});

it.each(['eth0', 'ens192'])('takes the interface %s from the running cluster', (device) => {
  const design = (masters: number, name: string, examples: string[]): Topology => {
    const { hosts, ...rest } = stackedDesign(masters);
    return withOnlyPlaceholders(
      { ...rest, hosts: hosts.map((host) => ({ ...host, interface: name })) },
      examples,
    );
  };
  const { plan, obstacles } = planWithTexts(design(3, device, []), design(5, 'eth0', ['eth0']));
  expect(obstacles).toEqual([]);
  expect(plan.goal.hosts.find(({ name }) => name === 'lb-1')?.interface).toBe(device);
  expect(planWithTexts(design(3, 'eth0', ['eth0']), design(5, 'eth0', ['eth0'])).obstacles).toEqual(
    [],
  );
});
