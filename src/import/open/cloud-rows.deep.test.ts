import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { designFromPastedHosts, pasteHostList } from '../../testing/edits/pasted-rows.ts';
import { importedAndPasted } from '../../testing/imports/both-builders.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';

const masters = [1, 2, 3].map((n) => `cp-${n},10.0.0.1${n},westeurope-${n},master+etcd\n`);
const listWith = (...rows: string[]): string =>
  `name,ip,zone,role\n${masters.join('')}${rows.join('\n')}\n`;
const verdictOf = (design: Topology): string =>
  renderMessage(fullVerdictText(judge(indexTopology(design))), 'en');

describe('a row for the load balancer of a cloud', () => {
  it.each([
    ['Azure load balancer', 'azure'],
    ['Azure internal load balancer', 'azure'],
    ['Azure 内网负载均衡', 'azure'],
    ['AWS NLB', 'aws'],
    ['AWS NLB (internal)', 'aws'],
    ['Google Cloud load balancer', 'gcp'],
    ['Alibaba Cloud SLB', 'alibaba'],
    ['Tencent CLB', 'tencent'],
    ['Amazon ELB', 'aws'],
    ['Aliyun SLB', 'alibaba'],
    ['阿里云SLB', 'alibaba'],
    ['腾讯云内网负载均衡', 'tencent'],
  ])('%s is the endpoint', async (role, provider) => {
    const text = listWith(`front,10.0.0.100,zone-redundant,${role}`);
    for (const { topology, leftOut } of await importedAndPasted(text)) {
      expect(topology.endpoints).toMatchObject([
        { kind: 'cloud-lb', name: 'front', address: '10.0.0.100', provider, zones: [] },
      ]);
      expect(topology.cluster.environment).toBe(provider);
      expect([topology.hosts.length, topology.failureDomains.length]).toEqual([3, 3]);
      expect(leftOut).toEqual([]);
    }
  });

  it.each([
    ['load balancer (Azure)', 'balancers'],
    ['HAProxy load balancer (Azure VM)', 'balancers'],
    ['master behind AWS NLB', 'masters'],
    ['worker (AWS load balancer controller)', 'workers'],
  ] as const)('%s is a host', async (role, list) => {
    for (const design of await importedAndPasted(listWith(`box,10.0.0.5,westeurope-1,${role}`))) {
      expect(design[list]).toContain('box 10.0.0.5');
      expect(design.topology.cluster.environment).toBe('on-premises');
    }
  });

  it('is imported without an error, because no list says how masters reach the API', async () => {
    const [{ topology, unknown }] = await importedAndPasted(listWith('front,10.0.0.100,,Azure LB'));
    expect(unknown).toContain('master-access');
    const problems = runDiagnostics(indexTopology(topology));
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it('runs only in the zone that the row names', async () => {
    const text = listWith('front,10.0.0.100,westeurope-2,Azure LB');
    for (const { topology } of await importedAndPasted(text))
      expect(verdictOf(topology)).toMatch(/Fails if .*westeurope-2 is lost/);
  });

  it('runs in each zone that the cell lists', async () => {
    const text = listWith('front,10.0.0.100,westeurope-1 / westeurope-2,AWS NLB');
    for (const { topology } of await importedAndPasted(text)) {
      const zones = topology.failureDomains.slice(0, 2).map(({ id }) => id);
      expect(topology.endpoints).toMatchObject([{ zones }]);
    }
  });

  it('forwards to the load balancers of the list', async () => {
    const text = listWith('proxy-1,10.0.0.5,westeurope-1,haproxy', 'front,10.0.0.100,,Azure LB');
    for (const { topology } of await importedAndPasted(text))
      expect(verdictOf(topology)).toContain('Fails if proxy-1 is lost');
  });

  it('keeps its cloud if the user chooses its address for the API', () => {
    const text = listWith('front,10.0.0.100,,Azure LB');
    const { endpoints } = designFromPastedHosts(text, undefined, { api: '10.0.0.100' });
    expect(endpoints).toMatchObject([{ kind: 'cloud-lb', provider: 'azure' }]);
  });

  it('changes the cloud of the endpoint that it updates', async () => {
    const [, { topology }] = await importedAndPasted(listWith('front,10.0.0.100,,AWS NLB'));
    const after = pasteHostList(topology, 'name,ip,role\nfront,10.0.0.100,Azure LB\n');
    expect(after.endpoints).toMatchObject([{ provider: 'azure' }]);
    expect(after.cluster.environment).toBe('azure');
  });
});

it.each([
  ['westeurope-4', true],
  ['westeurope-1, westeurope-4', true],
  ['zone-redundant', false],
  ['', false],
])('a cloud load balancer in “%s” leaves its zones open: %s', async (zone, isOpen) => {
  const text = listWith(`front,10.0.0.100,"${zone}",Azure load balancer`);
  for (const { topology } of await importedAndPasted(text))
    expect(topology.checks.unknown?.some(({ fact }) => fact === 'balancer-zones') ?? false).toBe(
      isOpen,
    );
});
