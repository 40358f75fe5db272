import * as fc from 'fast-check';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

/** Locations as `kind name`, or `kind name parent`. Hosts go into those without children. */
const sites = [
  [],
  ['zone FRA-1', 'zone MUC-2'],
  ['zone zone-a', 'zone zone-b', 'zone zone-c'],
  ['rack B12', 'rack A07', 'rack B13', 'rack C01', 'rack C02'],
  ['region eu', 'zone north eu', 'zone south eu', 'zone west eu'],
  ['zone fra', 'zone ber', 'hypervisor titan fra', 'hypervisor atlas fra', 'hypervisor rhea ber'],
].map((site) => site.map((line) => line.split(' ')));

/** Generates realistic, complete designs in all common layouts. */
export const ordinaryDesign: fc.Arbitrary<Topology> = fc
  .record({
    site: fc.constantFrom(...sites),
    masters: fc.constantFrom(2, 3, 3, 5, 7),
    etcd: fc.constantFrom('stacked', 'stacked', 3, 5),
    front: fc.constantFrom('pair', 'pair', 'on masters', 'kube-vip', 'cloud', 'devices'),
    workers: fc.constantFrom(0, 3, 6, 8, 70),
    hasOwnNames: fc.boolean(),
  })
  .map(({ site, masters, etcd, front, workers, hasOwnNames }) => {
    const design = topology();
    for (const [kind, name = '', parent] of site) design.domain(kind as 'zone', name, parent);
    const leaves = site
      .map(([, name = '']) => name)
      .filter((name) => !site.some(([, , parent]) => parent === name));
    const place = leaves.length === 0 ? {} : { in: leaves };
    if (front === 'pair') design.loadBalancers(2, place);
    if (typeof etcd === 'string') design.stacked(masters, place);
    else design.controlPlanes(masters, place).externalEtcd(etcd, place);
    if (front === 'on masters') design.loadBalancersOnMasters();
    design.workers(workers, place);
    if (front === 'kube-vip') design.kubeVip('10.0.0.100');
    else if (front === 'cloud') design.cloudLoadBalancer();
    else if (front === 'devices') design.externalLoadBalancer(leaves.slice(0, 2));
    else design.vip('10.0.0.100');
    const built = design.build();
    // Renames the hosts so that the names reveal no role and sort against the document order.
    for (const [at, host] of hasOwnNames ? built.hosts.entries() : []) {
      host.name = `srv${900 - at}.corp`;
      for (const each of built.components) if (each.host === host.id) each.name = host.name;
    }
    return built;
  });
