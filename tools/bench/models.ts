import { oracleTopology } from '../../src/testing/verdict/oracle-models.ts';
import { topology, type TopologyBuilder } from '../../src/testing/topology-builder.ts';
import type { Topology } from '../../src/design/model/topology.ts';

const racks = ['a', 'b', 'c', 'd', 'e'].flatMap((zone) =>
  Array.from({ length: 10 }, (_, at) => ({ zone: `zone-${zone}`, name: `rack-${zone}${at + 1}` })),
);

/** Names of racks for a number of hosts. Consecutive hosts are in different zones. */
function spread(count: number): string[] {
  return Array.from({ length: count }, (_, at) => racks[(at * 11) % racks.length]!.name);
}

/** Hosts in 50 racks and 5 zones: 5 stacked masters, 3 load balancers, and workers. */
export function manyHosts(hosts: number): Topology {
  const control = inRacks()
    .stacked(5, { in: spread(5) })
    .loadBalancers(3, { in: spread(3) });
  return withWorkers(control, hosts - 8);
}

/** A design with 1,300 links: 12 load balancers, 100 masters and 5 etcd members that they share. */
export function manyLinks(hosts: number): Topology {
  const control = inRacks()
    .controlPlanes(100, { in: spread(100) })
    .externalEtcd(5, { in: spread(5) })
    .loadBalancers(12, { in: spread(12) });
  return withWorkers(control, hosts - 117);
}

function inRacks(): TopologyBuilder {
  const builder = topology('thousand').zones(5);
  for (const { zone, name } of racks) builder.domain('rack', name, zone);
  return builder;
}

function withWorkers(control: TopologyBuilder, workers: number): Topology {
  const design = control
    .vip('10.0.0.250')
    .workers(workers, { in: racks.map(({ name }) => name) })
    .build();
  // The builder increases only the last byte of the address, which overflows here.
  for (const [at, host] of design.hosts.entries()) {
    host.addresses = [`10.0.${Math.floor(at / 200)}.${(at % 200) + 11}`];
  }
  return design;
}

export function thousandHosts(): Topology {
  return manyHosts(1000);
}

/**
 * Like {@link manyHosts}, but without links, with invalid names and addresses, and with each
 * address used twice.
 */
export function brokenHosts(hosts: number): Topology {
  const design = manyHosts(hosts);
  for (const [at, host] of design.hosts.entries()) {
    host.name = `Host_${at >> 1}`;
    host.addresses = [`10.1.${at >> 9}.${(at >> 1) & 255}`, `10.1.${at >> 8}.${at & 255}/24`];
  }
  design.links = [];
  return design;
}

export function modelOf(name: string): Topology {
  return name === 'thousand' ? thousandHosts() : oracleTopology(name);
}
