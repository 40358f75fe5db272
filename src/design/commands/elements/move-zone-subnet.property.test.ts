import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import { domainsOfKind } from '../../graph/domains.ts';
import { allHostsInDomain, indexTopology } from '../../graph/topology-index.ts';
import { cidrContains } from '../../model/network/ip.ts';
import { confirmedAddressesOf } from '../../model/provenance/placeholders.ts';
import { templates } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { tryPlan } from '../definition.ts';
import { planZoneSubnet, subnetsOfZone } from './move-zone-subnet.ts';

const designs = fc.oneof(
  ordinaryDesign,
  fc.constantFrom(...templates).map((each) => each.build()),
);
const subnets = ['10.0.0.0/24', '10.0.0.0/26', '10.0.2.0/24', '10.7.0.0/24', '10.7.0.0/28'];
const edits = fc.array(fc.tuple(fc.nat(5), fc.constantFrom(...subnets)), { minLength: 3 });

function duplicateCount({ hosts }: Topology): number {
  const all = hosts.flatMap(({ addresses }) => addresses);
  return all.length - new Set(all).size;
}

it('moves all hosts of the zone and no others, and keeps which addresses are placeholders', async () => {
  const moved = countCases(40);
  const property = fc.property(designs, edits, (start, typed) => {
    let design = start;
    for (const [at, to] of typed) {
      const index = indexTopology(design);
      const zones = domainsOfKind(index, 'zone');
      const zone = zones[at % zones.length]?.id ?? '';
      const from = subnetsOfZone(index, zone)[0]?.cidr;
      const plan = from && tryPlan(() => planZoneSubnet(index, zone, to, from)).plan;
      if (!plan) continue;
      moved(start);
      const after = indexTopology(runCommands(design, plan.command));
      const own = allHostsInDomain(index, zone);
      for (const host of design.hosts) {
        const now = after.hosts.get(host.id)!;
        const moves = (old: string) => own.includes(host) && cidrContains(from, old);
        const isRight = (old: string, n: number): boolean =>
          moves(old) ? cidrContains(to, now.addresses[n]!) : old === now.addresses[n];
        expect(host.addresses.every(isRight)).toBe(true);
        expect(confirmedAddressesOf(now)).toHaveLength(confirmedAddressesOf(host).length);
      }
      expect(subnetsOfZone(after, zone)).toContainEqual({ cidr: to, declared: true });
      expect(duplicateCount(after.topology)).toBeLessThanOrEqual(duplicateCount(design));
      design = after.topology;
    }
  });
  await fc.assert(property, { numRuns: 100 });
});
