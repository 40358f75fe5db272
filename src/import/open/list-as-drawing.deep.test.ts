import { describe, expect, it } from 'vitest';
import { shouldReplaceHosts } from '../../design/lists/replace-hosts.ts';
import { proposedHostName } from '../../verdict/diagnostics/support/host-names.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { withDesignName } from '../../design/model/with-design-name.ts';
import { inLanguage, renderMessage } from '../../design/model/message.ts';
import { templateById, templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { unfilledValuesOf } from '../../design/site/open-values.ts';
import {
  hostsAsLines,
  designFromPastedHosts,
  parseHostRows,
} from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildWorkbook } from '../../testing/imports/workbook.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { importConfigs } from '../configs/read-configs.ts';
import { hostListAsNewDesign } from './list-as-drawing.ts';
import { readWorkbook } from './workbook.ts';
import { judge } from '../../verdict/judge/judge.ts';

const buildTemplate = (id = 'stacked-3-zones'): Topology => templateById(id)!.build();
const pasteListOver = (design: Topology, text: string) => designFromPastedHosts(text, design);
const errorsOf = (design: Topology): string[] =>
  runDiagnostics(indexTopology(design)).flatMap(({ severity, isGap, rule }) =>
    severity === 'error' && !isGap ? rule : [],
  );

async function importList(text: string) {
  const { result } = hostListAsNewDesign(await importConfigs([{ file: 'hosts.csv', text }]));
  if (!result.ok) throw new Error('no list');
  const { topology: design, notes } = result.design;
  return { design, notes: notes.map((each) => renderMessage(each, 'en')).join('\n') };
}

const threeSites = `name,ip,site,role
fra-lb,10.40.1.5,FRA,lb
muc-lb,10.40.1.6,MUC,lb
fra-cp,10.40.1.11,FRA,master
muc-cp,10.40.2.11,MUC,master
ber-cp,10.40.3.11,BER,master
fra-etcd,10.40.1.21,FRA,etcd
muc-etcd,10.40.2.21,MUC,etcd
ber-etcd,10.40.3.21,BER,etcd
`;

describe('a list that starts a design', () => {
  it('misses no files, and asks only for what a drawing needs', async () => {
    const { design, notes } = await importList(`${threeSites}api,10.40.1.10,,VIP\n`);
    expect(notes).toBe('');
    expect(design.checks.unknown).toBeUndefined();
    expect(design.cluster).toEqual(blankTopology().cluster);
    expect(unfilledValuesOf(indexTopology(design))).toEqual([]);
  });

  it('gets networks without its hosts', async () => {
    const { design } = await importList(
      'name,ip,role\na,10.244.0.11,master\nb,10.244.0.12,worker\nc,10.96.0.13,worker\nd,10.96.0.14,worker\n',
    );
    const { podSubnets, serviceSubnets } = design.cluster;
    expect([podSubnets, serviceSubnets]).toEqual([['10.32.0.0/16'], ['10.112.0.0/16']]);
  });

  it('gets IPv6 networks if its hosts have only IPv6', async () => {
    const rows = [1, 2, 3].map((n) => `m${n},2001:db8::1${n},master`);
    const balancers = ['l1,2001:db8::2,lb', 'l2,2001:db8::3,lb', 'api,2001:db8::10,VIP'];
    const { design } = await importList(['name,ip,role', ...rows, ...balancers].join('\n'));
    expect(design.cluster.podSubnets.join()).toContain(':');
    expect(errorsOf(design)).toEqual([]);
  });

  it('reads a range of names and addresses as several hosts', async () => {
    const text = `name,ip,role
m1,10.0.0.1,master
w[01-02],10.0.0.21-22,GPU worker
the others,10.0.0.31-32,worker`;
    const lines = hostsAsLines((await importList(text)).design);
    expect(lines.map((line) => line.split(' ')[0]).join()).toBe('m1,w01,w02,worker-1,worker-2');
    expect(hostsAsLines({ ...pasteListOver(buildTemplate(), text), failureDomains: [] })).toEqual(
      lines,
    );
  });

  it('names hosts by their role if only a number of the name can stay', async () => {
    const text = 'name,ip,role\n控制节点1,10.0.0.1,master\n业务节点1,10.0.0.2,worker\n';
    const index = indexTopology(pasteListOver(blankTopology(), text));
    const names = ['master-1', 'worker-1'];
    expect(index.topology.hosts.map(({ id }) => proposedHostName(index, id))).toEqual(names);
    expect((await importList(text)).design.hosts.map(({ name }) => name)).toEqual(names);
  });

  it('has the version of its masters', async () => {
    const { design } = await importList('name,ip,role,version\na,10.0.0.1,master,v1.33.2\n');
    expect(design.cluster.kubernetesVersion).toBe('1.33.2');
  });

  it('takes a location from above only in merged cells', async () => {
    const rows = [
      ['name', 'ip', 'role', 'zone'],
      ['a', '10.0.0.1', 'master', 'north'],
      ['b', '10.0.0.2', 'master', ''],
      ['c', '10.0.0.3', 'master', 'south'],
      ['d', '10.0.0.4', 'worker', ''],
    ];
    const zonesOf = (design: Topology): unknown[] =>
      hostsAsLines(design).map((host) => /north|south/.exec(host)?.[0]);
    const text = await importList(rows.map((row) => `${row.join()}\n`).join(''));
    expect(zonesOf(text.design)).toEqual(['north', undefined, 'south', undefined]);
    expect(text.design.checks.unknown).toContainEqual(
      expect.objectContaining({ fact: 'merged-cells', cell: 'north' }),
    );
    const workbook = buildWorkbook({ Hosts: [[], ['Servers'], ...rows] }, ['A2:D2', 'D4:D5']);
    const read = await readWorkbook(workbook, 'hosts.xlsx');
    const sheet = await importList(read.ok ? read.sheets[0]!.text : '');
    expect(zonesOf(sheet.design)).toEqual(['north', 'north', 'south', undefined]);
  });
});

describe('a list over a template', () => {
  it('takes the stacked etcd off the masters', async () => {
    const after = pasteListOver(buildTemplate(), threeSites);
    expect(hostsAsLines(after)).toEqual(hostsAsLines((await importList(threeSites)).design));
    expect(after.etcdClusters).toMatchObject([{ placement: 'external', members: { length: 3 } }]);
    expect(errorsOf(after)).toEqual([]);
  });

  it.each(templates)('drops the names of $id, but not that of an author', (each) => {
    const before = each.build();
    const after = (name: string) =>
      pasteListOver(withDesignName(before, name), threeSites).metadata;
    const { title } = each;
    const former = 'Three stacked masters in three zones';
    for (const name of [before.metadata.name, title.en, former, inLanguage(title, 'zh')])
      expect(after(name)).toEqual(blankTopology().metadata);
    expect(after('prod').name).toBe('prod');
  });

  it('keeps no zone that the list does not have', () => {
    const list = 'name,ip,role,zone\na,10.0.0.1,master,FRA\nb,10.0.0.2,master,TBD\n';
    const after = pasteListOver(buildTemplate(), list);
    expect(after.failureDomains).toMatchObject([{ name: 'FRA' }]);
    expect(after.hosts[1]).not.toHaveProperty('failureDomain');
  });

  it('keeps the settings, also for further load balancers', () => {
    const before = topology()
      .stacked(3)
      .loadBalancers(1, { software: 'nginx', port: 443 })
      .vip('10.40.1.10', { virtualRouterId: 77 })
      .cluster({ sshUser: 'ops' })
      .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget: 's3://b' }))
      .build();
    const after = pasteListOver(before, threeSites);
    const { loadBalancers } = indexTopology(after);
    expect(after.cluster).toEqual(before.cluster);
    expect(after.etcdClusters).toMatchObject([{ backupTarget: 's3://b' }]);
    expect(loadBalancers).toMatchObject([1, 2].map(() => ({ software: 'nginx', port: 443 })));
    expect(after.endpoints).toMatchObject([
      { virtualRouterId: 77, members: loadBalancers.map(({ id }) => id) },
    ]);
  });

  it('keeps neither the subnet nor the address of the VIP that the hosts have left', () => {
    const after = pasteListOver(buildTemplate(), threeSites);
    expect(after.network.hostSubnets).toEqual([]);
    expect(after.endpoints).toMatchObject([{ name: 'api-vip', address: '' }]);
    const withVip = pasteListOver(buildTemplate(), `${threeSites}api,10.40.1.10,,VIP`);
    expect(withVip.endpoints).toMatchObject([{ name: 'api', address: '10.40.1.10' }]);
  });

  it('keeps no VIP without load balancers, and finds roles in names', () => {
    const after = pasteListOver(
      buildTemplate(),
      '10.0.0.1 k8s-cp1\n10.0.0.2 k8s-cp2\n10.0.0.3 k8s-cp3',
    );
    expect(after.endpoints).toEqual([]);
    expect(judge(indexTopology(after)).state).toBe('depends');
  });

  it.each([
    [true, 'a cluster', threeSites],
    [true, 'a cluster with usual names', 'name,role\nlb1,lb\nmaster1,master\nmaster2,master'],
    [false, 'its own masters', 'name,role\nmaster-1,master\nmaster-2,master'],
    [false, 'one more master', 'name,role\nfra-cp-04,master'],
    [false, 'masters that continue the numbers', 'name,role\nmaster-4,master\nmaster-5,master'],
  ])('is probably meant instead of its hosts: %s for %s', (is, _what, list) => {
    expect(shouldReplaceHosts(buildTemplate(), parseHostRows(blankTopology(), list))).toBe(is);
  });
});
