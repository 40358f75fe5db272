import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import {
  designFromPastedHosts,
  applyHostRows,
  parsePastedTable,
} from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { importConfigs } from '../configs/read-configs.ts';
import { hostListAsNewDesign } from './list-as-drawing.ts';

const lists = fc.record({
  role: fc.constantFrom('nginx', 'NGINX + keepalived', 'lb (nginx)', 'haproxy'),
  vip: fc.constantFrom('k8s-vip', 'api.corp.example.com'),
  racks: fc.shuffledSubarray(['R1', 'R2', 'R10'], { minLength: 3 }),
  before: fc.constantFrom('nginx', 'haproxy'),
});

it('keeps the software and the name of the VIP, and sorts racks, however a list arrives', async () => {
  await fc.assert(
    fc.property(lists, async ({ role, vip, racks, before }) => {
      const text = [
        'name,ip,role,rack',
        `${vip},10.0.0.9,vip,`,
        ...racks.map((rack, n) => `l${n},10.0.0.1${n},${role},${rack}`),
        ...racks.map((rack, n) => `m${n},10.0.0.2${n},master,${rack}`),
      ].join('\n');
      const { result } = hostListAsNewDesign(await importConfigs([{ file: 'hosts.csv', text }]));
      if (!result.ok) throw new Error('no list');
      const sketch = topology().stacked(3).loadBalancers(2, { software: before }).vip('10.0.0.8');
      const software = role === 'haproxy' ? role : 'nginx';
      for (const design of [
        result.design.topology,
        designFromPastedHosts(text),
        designFromPastedHosts(text, applyHostRows(blankTopology(), text)),
        designFromPastedHosts(text, sketch.build()),
      ]) {
        expect(indexTopology(design).loadBalancers).toMatchObject(racks.map(() => ({ software })));
        expect(design.endpoints).toMatchObject([{ name: vip }]);
        expect(design.cluster.endpoint === vip).toBe(vip.includes('.'));
        expect(design.failureDomains.map(({ name }) => name)).toEqual(['R1', 'R2', 'R10']);
      }
    }),
    { numRuns: 20 },
  );
});

const serverLists = fc.record({
  server: fc.constantFrom('server', 'Server', 'server+etcd'),
  agents: fc.nat(3),
  hasMaster: fc.boolean(),
  hasHead: fc.boolean(),
  separator: fc.constantFrom(' ', ',', '\t'),
});

it('reads agents as workers, and servers as masters unless the list has masters', async () => {
  await fc.assert(
    fc.property(serverLists, async ({ server, agents, hasMaster, hasHead, separator }) => {
      const roles = [server, server, ...Array.from({ length: agents }, () => 'agent')];
      if (hasMaster) roles.push('master');
      const rows = roles.map((role, n) => [`s${n}`, `10.1.0.1${n}`, role]);
      if (hasHead) rows.unshift(['name', 'ip', 'role']);
      const text = rows.map((row) => row.join(separator)).join('\n');
      const { result } = hostListAsNewDesign(await importConfigs([{ file: 'hosts.csv', text }]));
      if (!result.ok) throw new Error('no list');
      for (const design of [
        result.design.topology,
        designFromPastedHosts(text),
        applyHostRows(blankTopology(), text),
      ]) {
        const { controlPlanes, workers } = indexTopology(design);
        expect([controlPlanes.length, workers.length]).toEqual([hasMaster ? 1 : 2, agents]);
        expect(design.failureDomains).toEqual([]);
      }
    }),
    { numRuns: 40 },
  );
});

it.each([
  'name,ip,type\ndb1,10.0.0.1,server\nweb1,10.0.0.2,server',
  'name,ip,role\nk8s-master1,10.0.0.1,server\nk8s-node1,10.0.0.2,server',
])('takes a server for a machine in %j', (text) => {
  expect(parsePastedTable(text).rows.map((row) => row[2])).toEqual(['server', 'server']);
});
