import { expect, it } from 'vitest';
import { addComponentCommand, runCommands as run } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { emptyTopology, type Topology } from '../../model/topology.ts';
import { newHost } from './new-host.ts';

/** One load balancer with `bond0`, and masters with `ens192`. */
function designWithInterfaces(masters: number): Topology {
  const built = topology().stacked(masters).loadBalancers(1).vip('10.0.0.250').build();
  const [balancer] = indexTopology(built).loadBalancers;
  for (const host of built.hosts) host.interface = host.id === balancer?.host ? 'bond0' : 'ens192';
  return built;
}

it.each([
  ['load-balancer', 'bond0'],
  ['control-plane', 'ens192'],
] as const)('gives the host of a new %s the interface of its peers', (kind, expected) => {
  expect(run(designWithInterfaces(3), addComponentCommand(kind)).hosts.at(-1)?.interface).toBe(
    expected,
  );
});

it.each([
  ['lb/single-host', 3, 'bond0'],
  ['control-plane/two-masters-stacked', 2, 'ens192'],
])('does so in the fix of %s', (id, masters, expected) => {
  const before = designWithInterfaces(masters);
  const fix = runDiagnostics(indexTopology(before)).find(({ rule }) => rule === id)?.fix;
  const added = run(before, ...(fix?.commands ?? [])).hosts.slice(before.hosts.length);
  expect(added.map((host) => host.interface)).toEqual([expected]);
});

it('gives the first host the usual interface', () => {
  expect(run(emptyTopology('t'), { type: 'add-host' }).hosts[0]?.interface).toBe('eth0');
});

it('does not propose the address that clients use, although no element has it', () => {
  const design = topology().stacked(2).build();
  const wanted = { name: 'new', failureDomain: undefined, kind: 'control-plane' } as const;
  const [endpoint = ''] = newHost(design, wanted).addresses;
  const withEndpoint = { ...design, cluster: { ...design.cluster, endpoint } };
  expect(newHost(withEndpoint, wanted).addresses).not.toContain(endpoint);
});
