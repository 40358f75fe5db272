import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { templateById } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';

function inVlan(design: Topology = topology().stacked(3).build()): Topology {
  return { ...design, hosts: design.hosts.map((host) => ({ ...host, vlan: 120 })) };
}

function vlanAfter(design: Topology, patch: Readonly<Record<string, unknown>>) {
  const { id } = design.hosts[0]!;
  return runCommands(design, { type: 'update-element', collection: 'hosts', id, patch }).hosts[0]!
    .vlan;
}

it.each([
  [{ addresses: ['10.0.0.99'] }, 120],
  [{ addresses: ['10.7.0.11'] }, undefined],
  [{ addresses: ['10.7.0.11'], vlan: 120 }, 120],
  [{ cpus: 4 }, 120],
])('after %o, the host has the VLAN %s', (patch, vlan) => {
  expect(vlanAfter(inVlan(), patch)).toBe(vlan);
});

it('keeps the VLAN of a host that gets its first real address', () => {
  const sketch = inVlan(templateById('stacked')!.build());
  expect(vlanAfter(sketch, { addresses: ['10.7.0.11'] })).toBe(120);
});

it('gives a copy the VLAN only in the same subnet', () => {
  const copyAt = (address: string) =>
    runCommands(inVlan(), { type: 'copy-host', components: ['m1'], addresses: [address] })
      .hosts[3]!;
  expect([copyAt('10.0.0.99').vlan, copyAt('10.7.0.11').vlan]).toEqual([120, undefined]);
});
