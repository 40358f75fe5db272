import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { domainChain, hostOf, indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designFromPastedHosts } from '../../../testing/edits/pasted-rows.ts';
import { flowchartOf } from '../../../testing/imports/flowchart-reader.ts';
import { readFlowchart } from '../read-flowchart.ts';

/** The hosts of the fixtures, which the Mermaid panel of 0.14.0 copied. Never update those files. */
const rows = Array.from({ length: 17 }, (_, n) => {
  const worker = n < 14 ? 'etcd-client-' : 'gpu-x';
  const [name, role] = n < 3 ? ['m', 'master+etcd'] : n < 5 ? ['lb', 'lb'] : [worker, 'worker'];
  const site = ['Zürich', 'New York', 'dc3'][n % 3];
  return [`${name}${n}.corp.example`, `10.7.0.${n + 1}`, role, site, `R${n % 2}`].join();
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

it.each([
  ['0.14.0-cluster.mmd', true],
  ['0.14.0-zones.mmd', false],
])('imports the workers and the domain from the comments of %s', async (file, withAddresses) => {
  const design = designFromPastedHosts(['name,ip,role,site,rack', ...rows].join('\n'));
  const text = readFileSync(join(import.meta.dirname, '__fixtures__', file), 'utf8');
  const { topology } = readFlowchart(await flowchartOf(text), 'copy').design;
  const namesOf = ({ hosts }: Topology) => hosts.map(({ name }) => name).toSorted();
  expect(namesOf(topology)).toEqual(namesOf(design));
  expect(workersOf(topology, withAddresses)).toEqual(workersOf(design, withAddresses));
  expect(topology.failureDomains).toHaveLength(design.failureDomains.length);
});
