import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { cidrContains } from '../../design/model/network/ip.ts';
import type { Topology } from '../../design/model/topology.ts';
import { typeAddress } from '../../testing/designs/sketch.ts';
import { changeDesign } from './change-design.ts';
import { messageRenderer } from './voice.ts';

const putMasters = (design: Topology, addresses: readonly string[]): Topology =>
  changeDesign(
    design,
    { hosts: addresses.map((address, at) => ({ name: `m${at}`, roles: ['master'], address })) },
    messageRenderer('en'),
  );

it('moves the networks that Quorate chose away from the network of new hosts', () =>
  fc.assert(
    fc.property(
      fc.shuffledSubarray(['10.96.0', '10.112.0', '10.244.1', '10.32.0', '172.24.0']),
      (networks) => {
        const addresses = networks.flatMap((each) => [`${each}.5`, `${each}.6`]);
        const { podSubnets, serviceSubnets } = putMasters(blankTopology(), addresses).cluster;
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
    expect(putMasters(design, ['10.96.0.5', '10.96.0.6']).cluster).toEqual(design.cluster);
});

it('keeps them for addresses that are mistyped one by one, in a command or on the page', async () => {
  const start = putMasters(blankTopology(), ['10.0.0.5', '10.0.0.6', '10.0.0.7']);
  const typo = fc.record({
    at: fc.nat(2),
    network: fc.constantFrom('10.244.0', '10.96.0'),
    isOnPage: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(typo, { minLength: 1, maxLength: 4 }), (typos) => {
      const design = typos.reduce((before, { at, network, isOnPage }) => {
        const { id, name } = before.hosts[at]!;
        const address = `${network}.${at + 5}`;
        return isOnPage
          ? typeAddress(before, id, address)
          : changeDesign(before, { hosts: [{ name, address }] }, messageRenderer('en'));
      }, start);
      expect(design.cluster).toEqual(start.cluster);
    }),
    { numRuns: 30 },
  );
});
