import type { FailureDomain, Topology } from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

/**
 * Five masters as 2+2+1 in the zones `a`, `b` and `office`, with a load balancer and a worker in each
 * of the first two. The addresses are real, and the zones share a subnet.
 * @param stored the positions of the masters, from 0, that have their disks on the storage `san`
 */
export function twoRoomsBuilder(stored: readonly number[] = [], san: Partial<FailureDomain> = {}) {
  return topology()
    .stacked(5)
    .loadBalancers(2)
    .workers(2)
    .vip('10.0.0.100')
    .with(({ failureDomains, hosts, components }) => {
      for (const id of ['a', 'b', 'office'])
        failureDomains.push({ id, kind: 'zone', name: id, segment: 'lan' });
      if (stored.length > 0)
        failureDomains.push({ id: 'san', kind: 'storage', name: 'san', ...san });
      for (const kind of ['control-plane', 'load-balancer', 'worker']) {
        for (const [at, each] of components.filter((one) => one.kind === kind).entries()) {
          const host = hosts.find(({ id }) => id === each.host)!;
          host.failureDomain = ['a', 'b', 'a', 'b', 'office'][at];
          if (kind === 'control-plane' && stored.includes(at)) host.storage = 'san';
        }
      }
    });
}

export function twoRoomsAndOffice(...given: Parameters<typeof twoRoomsBuilder>): Topology {
  return twoRoomsBuilder(...given).build();
}
