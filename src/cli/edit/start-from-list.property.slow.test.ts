import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { hostsAsLines, designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import type { CliEnvironment } from '../command.ts';
import { newDesign } from './new-design.ts';
import { messageRenderer } from './voice.ts';

const folder = await mkdtemp(join(tmpdir(), 'quorate-list-'));
afterAll(() => rm(folder, { recursive: true }));

async function designFromHostList(text: string): Promise<Topology> {
  const from = join(folder, 'hosts.csv');
  await writeFile(from, text);
  const environment = {} as CliEnvironment;
  return (await newDesign('new.json', { from }, environment, messageRenderer('en'))).topology;
}

const row = fc.record({
  // `master-` and `lb-` collide with the host names of templates, here also with other roles.
  name: fc.constantFrom('srv-', 'Node-', 'master-', 'lb-'),
  role: fc.constantFrom('master', 'master + etcd', 'etcd', 'worker', 'lb', 'master + lb'),
  zone: fc.constantFrom('FRA', 'MUC', 'zone-a', 'Zone A', 'TBD', ''),
  hypervisor: fc.constantFrom('esx-1', 'esx-2', ''),
});

const list = fc
  .tuple(row, fc.array(row, { maxLength: 8 }), fc.boolean())
  .map(([first, others, hasVip]) => {
    const rows = [{ ...first, role: 'master' }, ...others].map(
      ({ name, role, zone, hypervisor }, at) =>
        `${name}${at + 1},10.0.0.${at + 11},${role},${zone},${hypervisor}\n`,
    );
    return `name,ip,role,zone,hypervisor\n${rows.join('')}${hasVip ? 'api,10.0.0.9,VIP,,\n' : ''}`;
  });

const design = fc.oneof(
  fc.constantFrom(...templates).map((each) => each.build()),
  arbitraryDesign,
);

it('gives the same hosts on the empty page, over a design and with --start', () =>
  fc.assert(
    fc.property(list, design, async (text, before) => {
      const expected = await designFromHostList(text);
      for (const on of [blankTopology(), before]) {
        const after = designFromPastedHosts(text, on);
        // A list without locations changes none.
        const placed = expected.failureDomains[0] ? after : { ...after, failureDomains: [] };
        expect(hostsAsLines(placed)).toEqual(hostsAsLines(expected));
        expect(after.failureDomains).toHaveLength(
          expected.failureDomains.length || on.failureDomains.length,
        );
        expect(after.etcdClusters.map(({ placement }) => placement)).toEqual(
          expected.etcdClusters.map(({ placement }) => placement),
        );
        expect(indexTopology(after).elements.size).toBe(
          [
            after.failureDomains,
            after.hosts,
            after.components,
            after.etcdClusters,
            after.endpoints,
            after.links,
          ].flat().length,
        );
        expect(after.cluster.kubernetesVersion).toBe(on.cluster.kubernetesVersion);
      }
    }),
  ));
