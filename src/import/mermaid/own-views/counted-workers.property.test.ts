import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { domainChain, hostOf, indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { drawViewWithPanelOptions } from '../../../picture/mermaid/short-view.ts';
import { designFromPastedHosts } from '../../../testing/edits/pasted-rows.ts';
import { readFlowchart } from '../read-flowchart.ts';
import { parseFlowchart } from '../parse/flowchart-parser.ts';

const lists = fc
  .record({
    workers: fc.constantFrom(14, 34, 130),
    sites: fc.nat(3),
    racks: fc.constantFrom(0, 2, 11),
    hypervisors: fc.constantFrom(0, 2, 5),
    prefix: fc.constantFrom('w', 'etcd-client-', 'haproxy-ingress', 'gpu-x'),
  })
  .map(({ workers, sites, racks, hypervisors, prefix }) => {
    const rows = Array.from({ length: workers + 5 }, (_, n) => {
      const [name, role] = n < 3 ? ['m', 'master+etcd'] : n < 5 ? ['lb', 'lb'] : [prefix, 'worker'];
      const site = sites === 0 ? '' : ['Zürich', 'New York', 'dc3'][n % sites];
      const rack = racks === 0 ? '' : `R${n % racks}`;
      const hypervisor =
        hypervisors === 0 ? '' : `kvm${n % (sites || 1)}${rack}-${n % hypervisors}`;
      return [name + n, `10.7.0.${n + 1}`, role, site, rack, hypervisor].join();
    });
    return ['name,ip,role,site,rack,hypervisor', ...rows].join('\n');
  });

function workersOf(design: Topology, withAddresses: boolean): string[] {
  const index = indexTopology(design);
  const all = index.workers.map((worker) => {
    const host = hostOf(index, worker)!;
    const places = domainChain(index, host.failureDomain).map(
      ({ kind, name }) => `${kind} ${name}`,
    );
    return [host.name, ...(withAddresses ? host.addresses : []), ...places].join();
  });
  return all.toSorted();
}

it('imports counted workers from the copied text with their names and locations', () =>
  fc.assert(
    fc.property(
      lists,
      fc.constantFrom('cluster', 'cluster', 'failure-domains'),
      fc.record({
        language: fc.constantFrom('en', 'zh'),
        addresses: fc.constantFrom('api', 'all'),
      }),
      async (list, view, options) => {
        const design = designFromPastedHosts(list);
        const { text } = drawViewWithPanelOptions(indexTopology(design), view, {
          ...options,
          components: false,
        });
        fc.pre(text.includes('workers('));
        const parsed = await parseFlowchart(text);
        if (!parsed.ok) throw new Error(text);
        const { topology } = readFlowchart(parsed.flowchart, 'copy').design;
        expect(workersOf(topology, options.addresses === 'all')).toEqual(
          workersOf(design, options.addresses === 'all'),
        );
        expect(topology.failureDomains).toHaveLength(design.failureDomains.length);
      },
    ),
    { numRuns: 40, endOnFailure: true },
  ));
