import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { listedPlaceholders } from '../../../testing/designs/placeholders.ts';

/** Three masters on Alibaba Cloud, which leaves .2 and .3 free. Only the last address is an example. */
const design = (cidr: string, ...addresses: string[]): Topology =>
  topology()
    .cluster({ environment: 'alibaba' })
    .stacked(3)
    .with(({ hosts, network }) => {
      for (const [at, host] of hosts.entries()) host.addresses = addresses.slice(at, at + 1);
      network.hostSubnets.push({ cidr, stretched: false });
      hosts[addresses.length - 1]!.placeholders = addresses.slice(-1);
    })
    .build();
const toAzure: Command = {
  type: 'update-settings',
  part: 'cluster',
  patch: { environment: 'azure' },
};
const addressesOf = ({ hosts }: Topology) => hosts.flatMap(({ addresses }) => addresses);

it('replaces a suggestion that the new cloud reserves, and leaves the typed addresses', () => {
  const after = runCommands(design('10.9.0.0/26', '10.9.0.2', '10.9.0.4', '10.9.0.3'), toAzure);
  expect(addressesOf(after)).toEqual(['10.9.0.2', '10.9.0.4', '10.9.0.5']);
  expect(listedPlaceholders(after)).toEqual(['10.9.0.5']);
});

it('withdraws the suggestion if the subnet has no free address', () => {
  const before = design('10.9.0.0/29', '10.9.0.4', '10.9.0.5', '10.9.0.3');
  const full = { ...before, network: { ...before.network, dnsServers: ['10.9.0.6'] } };
  expect(addressesOf(runCommands(full, toAzure))).toEqual(['10.9.0.4', '10.9.0.5']);
});

it('takes no address that a later command of the batch assigns', () => {
  const before = design('10.9.0.0/26', '10.9.0.20', '10.9.0.21', '10.9.0.3');
  const [id, patch] = [before.hosts[0]!.id, { addresses: ['10.9.0.4'] }];
  const after = runCommands(before, {
    type: 'batch',
    label: { text: { en: 'Edit' } },
    commands: [toAzure, { type: 'update-element', collection: 'hosts', id, patch }],
  });
  expect(addressesOf(after)).toEqual(['10.9.0.4', '10.9.0.21', '10.9.0.5']);
});
