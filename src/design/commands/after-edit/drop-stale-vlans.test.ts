import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import type { Topology } from '../../model/topology.ts';

function inVlan(design: Topology = topology().stacked(3).build()): Topology {
  return { ...design, hosts: design.hosts.map((host) => ({ ...host, vlan: 120 })) };
}

it('gives a copy the VLAN only in the same subnet', () => {
  const copyAt = (address: string) =>
    runCommands(inVlan(), { type: 'copy-host', components: ['m1'], addresses: [address] })
      .hosts[3]!;
  expect([copyAt('10.0.0.99').vlan, copyAt('10.7.0.11').vlan]).toEqual([120, undefined]);
});
