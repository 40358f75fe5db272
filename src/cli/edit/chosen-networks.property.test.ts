import fc from 'fast-check';
import { expect, it } from 'vitest';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { cidrContains } from '../../design/model/network/ip.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { changeDesign } from './change-design.ts';
import { messageRenderer } from './voice.ts';

const putMaster = (design: Topology, address: string, at = 0): Topology =>
  changeDesign(
    design,
    { hosts: [{ name: `m${at}`, roles: ['master'], address }] },
    messageRenderer('en'),
  );

it('moves the networks that Quorate chose away from the hosts', () =>
  fc.assert(
    fc.property(
      fc.shuffledSubarray(['10.96.0.5', '10.112.0.5', '10.244.1.5', '10.32.0.5', '172.24.0.5']),
      (addresses) => {
        const { podSubnets, serviceSubnets } = addresses.reduce(putMaster, blankTopology()).cluster;
        const taken = [...podSubnets, ...serviceSubnets].filter((network) =>
          addresses.some((each) => cidrContains(network, each)),
        );
        expect(taken).toEqual([]);
      },
    ),
    { numRuns: 30 },
  ));

it('keeps a network that the user chose, and that of a running cluster', () => {
  const blank = blankTopology();
  const chosen = { ...blank, cluster: { ...blank.cluster, serviceSubnets: ['10.96.0.0/20'] } };
  const running = {
    ...blank,
    checks: { ...blank.checks, running: true, runningVersion: '1.35.1' },
  };
  for (const design of [chosen, running])
    expect(putMaster(design, '10.96.0.5').cluster).toEqual(design.cluster);
});

it('also moves them for an address that is typed on the page', () => {
  const design = putMaster(blankTopology(), '10.0.0.5');
  const patch = { addresses: ['10.96.0.5'] };
  const typed = runCommands(design, {
    type: 'update-element',
    collection: 'hosts',
    id: design.hosts[0]!.id,
    patch,
  });
  expect(typed.cluster.serviceSubnets).toEqual(['10.112.0.0/16']);
});
