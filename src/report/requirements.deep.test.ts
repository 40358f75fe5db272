import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { topology } from '../testing/topology-builder.ts';
import { answerFirstQuestion } from '../testing/verdict/open-verdict.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { handOverSections } from './hand-over.ts';
import { placementGroups, roomOfHost } from './host-requirements.ts';

const requestOf = (design: Topology): string =>
  printMarkdown(handOverSections(indexTopology(design), 'en'), 'en').replaceAll('\u00A0', ' ');
const requirementsOf = (design: Topology): string => requestOf(design).split('## Machines')[0]!;

/** Two rooms in one VLAN, and a third master in a routed office. */
const campus = (change: (design: Topology) => void = () => undefined): Topology => {
  const rooms = { in: ['zone-a', 'zone-b'] };
  const design = topology().zones(3).stacked(3).loadBalancers(2, rooms).workers(2, rooms);
  const built = design.cluster({ endpoint: 'k8s.corp.test' }).vip('10.0.0.100').build();
  built.network.hostSubnets = [];
  for (const host of built.hosts) host.vlan = 120;
  Object.assign(built.hosts[2]!, { addresses: ['10.40.8.23'], vlan: 408 });
  built.failureDomains[2]!.ownLines = true;
  change(built);
  return built;
};

describe('the network team', () => {
  const stretched =
    'Stretch one layer-2 network (10.0.0.0/24, size not confirmed, VLAN 120) across zone-a and zone-b, for all workers, all load balancers, master-1 and master-2.';

  const vlanQuestion = 'tell the architect whether zone-a and zone-b share a VLAN.';

  it('is asked for the VLAN of all its hosts, before and after the user has answered', () => {
    const answered = answerFirstQuestion(campus(), 'Same VLAN').after;
    expect(requirementsOf(campus())).toContain(stretched);
    expect(requirementsOf(campus())).toContain(vlanQuestion);
    expect(requirementsOf(answered)).toContain(stretched);
    expect(requirementsOf(answered)).not.toContain(vlanQuestion);
  });

  it('is asked for the VIP that the verdict assumes, and told that it is assumed', () => {
    const open = topology().stacked(3).loadBalancers(2).build();
    open.checks.unknown = [{ fact: 'load-balancers' }];
    const request = requestOf(open);
    expect(request).toContain('This document assumes that they do.');
    expect(request).toContain('Reserve an address for the VIP');
    expect(request).toContain('| API endpoint | not specified');
  });

  it('is not asked for a VLAN that the user has ruled out', () => {
    const routed = requirementsOf(answerFirstQuestion(campus(), 'Routed (layer 3)').after);
    expect(routed).not.toContain('Stretch');
    expect(routed).toContain('do not share a layer-2 network');
  });

  it('reads the same sites in the requirement and in the table', () => {
    const request = requestOf(
      campus(({ hosts }) => Object.assign(hosts[2]!, { addresses: ['10.0.0.13'], vlan: 120 })),
    );
    expect(request).toContain(
      '(10.0.0.0/24, size not confirmed, VLAN 120) across zone-a, zone-b and zone-c',
    );
    expect(request).toContain('10.0.0.0/24 (zone-a, zone-b, zone-c, VLAN 120, size not confirmed)');
  });

  it.each([
    'Provide one layer-2 network (10.40.8.0/24, size not confirmed, VLAN 408) in zone-c, for master-3.',
    'Reserve 10.0.0.100 for the VIP',
    'Point the DNS name k8s.corp.test to 10.0.0.100.',
    'Provide independent links between zone-a, zone-b and zone-c',
    'Keep the round-trip time between zone-a, zone-b and zone-c below 50 ms.',
  ])('reads: %s', (sentence) => {
    expect(requirementsOf(campus())).toContain(sentence);
  });

  it('is asked for a cloud load balancer in all its zones, with its pool and health check', () => {
    const open = topology().zones(3).stacked(3).cluster({ endpoint: 'api.corp.test' });
    const design = open.cloudLoadBalancer('other', { address: '' }).build();
    const text = requirementsOf(answerFirstQuestion(design, 'Yes').after);
    expect(text).toContain(
      'Set up the cloud load balancer cloud in zone-a, zone-b and zone-c. Cross-zone load balancing must be enabled. Forward TCP 6443 to TCP 6443 on master-1, master-2 and master-3, and pass TLS through. The health check must send HTTPS GET /readyz',
    );
    expect(text).toContain('Point the DNS name api.corp.test to the address of cloud.');
  });

  it('is asked for the TTL, the health check and the servers of a DNS name', () => {
    const design = topology().stacked(3).loadBalancers(2);
    const checked = design.dnsName(['lb1', 'lb2'], { healthChecks: true, ttl: 30 });
    expect(requirementsOf(checked.build())).toMatch(
      /every 10 s .* GET \/readyz.* TTL to 30 s\. .* must run outside the cluster/,
    );
  });

  it('is asked for the VLAN in which the address of an appliance fails over', () => {
    const design = topology().zones(3).stacked(3);
    design.externalLoadBalancer(['zone-a', 'zone-b'], { siteFailover: 'subnet', takeover: 3 });
    expect(requirementsOf(design.build())).toContain(
      'Place the load balancer devices as follows: f5-1 in zone-a and f5-2 in zone-b. If a device fails, another must take over within 3 s. The load balancer’s address needs one VLAN across zone-a and zone-b.',
    );
  });

  it('is not asked for lines that the design says it lacks', () => {
    const text = requirementsOf(
      campus(({ failureDomains }) => (failureDomains[2]!.through = 'zone-a')),
    );
    expect(text).toContain('zone-c is reachable only through zone-a.');
    expect(text).not.toContain('if one of these zones goes down, the others can still');
  });
});

it('leaves an open question about an import to the architect', () => {
  const design = campus(({ checks }) => (checks.unknown = [{ fact: 'other-files' }]));
  expect(requirementsOf(design)).toContain(
    '### For the architect\n\n- Not confirmed yet: find out whether the config files that were not imported are correct.',
  );
});

describe('the team that provides the machines', () => {
  it('keeps the workers in their rooms too', () => {
    expect(requirementsOf(campus())).toContain('or migration. This includes the workers.');
  });

  it('is asked for the separate machines that the user has stated', () => {
    const text = requirementsOf(campus(({ hosts }) => (hosts[2]!.ownMachine = true)));
    expect(text).toContain('master-3 must be a separate machine');
  });

  it('keeps the storage arrays apart, and the third master off them', () => {
    const text = requirementsOf(
      campus(({ failureDomains, hosts }) => {
        for (const room of ['a', 'b']) {
          const [id, parent] = [`san-${room}`, `zone-${room}`];
          failureDomains.push({ id, kind: 'storage', name: id, parent, redundant: room === 'a' });
          for (const host of hosts) if (host.failureDomain === parent) host.storage = id;
        }
      }),
    );
    expect(text).toContain('Do not put the disks of master-3 on san-a or san-b.');
    expect(text).toContain('san-a and san-b must be separate storage arrays');
    expect(text).toContain('The storage san-b must be in zone-b');
    expect(text.match(/storage \S+ must survive/g)).toEqual(['storage san-a must survive']);
  });

  it('reads the disk sizes and the operating system', () => {
    const text = requestOf(
      campus(({ cluster, hosts }) => {
        cluster.operatingSystem = 'Ubuntu 24.04';
        hosts[0]!.diskGiB = 100;
      }),
    );
    expect(text).toContain('Operating system: Ubuntu 24.04.');
    expect(text).toMatch(/master-1 \| 10\.0\.0\.11, VLAN 120 .*100 GiB disk/);
    expect(text).toMatch(/master-2 .*disk not specified/);
  });

  it('reads nothing of migrations, datastores or VLANs in a cloud', () => {
    const cloud = topology()
      .cluster({ environment: 'aws' })
      .zones(3)
      .stacked(5)
      .cloudLoadBalancer();
    expect(requirementsOf(cloud.build())).toContain('on different hardware');
    expect(requirementsOf(cloud.build())).not.toMatch(/migration|datastore|hypervisor|layer-2/);
  });

  it('cannot place the hosts by the rules so that they survive fewer hypervisors', async () => {
    const hypervisors = ['a1', 'a2', 'a3', 'b1', 'b2', 'b3', 'c1', 'c2'];
    const drawn = fc
      .record({
        places: fc.array(fc.constantFrom(...hypervisors), { minLength: 10, maxLength: 10 }),
        masters: fc.constantFrom(3, 5),
        isExternal: fc.boolean(),
      })
      .map(({ places, masters, isExternal }) => {
        const design = topology().zones(3);
        for (const name of hypervisors) design.domain('hypervisor', name, `zone-${name[0]}`);
        const [first, second] = [{ in: places.slice(0, 5) }, { in: places.slice(5, 8) }];
        if (isExternal) design.controlPlanes(3, second).externalEtcd(masters, first);
        else design.stacked(masters, first);
        return design
          .loadBalancers(2, { in: places.slice(8) })
          .vip('10.0.0.100')
          .oneSegment()
          .build();
      });
    const survived = (design: Topology): number =>
      computeTolerance(indexTopology(design)).tolerates.hypervisor?.tolerated ?? 0;
    const count = countCases(30);
    await fc.assert(
      fc.property(drawn, fc.array(fc.nat(5), { minLength: 10, maxLength: 10 }), (design, moves) => {
        const index = indexTopology(design);
        const groups = placementGroups(index);
        const hosts = design.hosts.map((host, at) => {
          const isPinned = groups.some((group) => group.isPinned && group.hosts.includes(host));
          const near = index.domainsIn.get(roomOfHost(index, host)!.id)!;
          return isPinned ? host : { ...host, failureDomain: near[moves[at]! % near.length]!.id };
        });
        const placeOf = ({ id }: { id: string }) =>
          hosts.find((host) => host.id === id)!.failureDomain;
        fc.pre(
          groups.every(
            (group) =>
              group.isPinned || new Set(group.hosts.map(placeOf)).size === group.hosts.length,
          ),
        );
        if (survived(design) > 0) count(design);
        expect(survived({ ...design, hosts })).toBeGreaterThanOrEqual(survived(design));
      }),
      { seed: 1, numRuns: 175 },
    );
  });
});
