import { describe, expect, it } from 'vitest';
import { topology } from '../testing/topology-builder.ts';
import { templates } from '../design/model/templates/registry.ts';
import { emptyTopology } from '../design/model/topology.ts';
import { readDocument } from '../design/persistence/read-document.ts';
import { buildBundle } from './bundle.ts';
import { exporters } from './registry.ts';

describe('buildBundle', () => {
  it('has exporters with unique ids', () => {
    const ids = exporters.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('writes documentation but no hosts for an empty design', () => {
    const { files, notes } = buildBundle(emptyTopology('nothing yet'), { language: 'zh' });
    expect(files.map(({ path }) => path)).toEqual([
      '.gitignore',
      'README.md',
      'RUNBOOK.md',
      'checks/verify.sh',
      'inventory.txt',
      'topology.json',
    ]);
    expect(notes).toEqual([]);
  });

  it.each(templates.map((template) => [template.id, template] as const))(
    'contains the design of %s, so that it can be opened again',
    (_id, template) => {
      const document = template.build();
      const { files } = buildBundle(document, { language: 'en' });
      const text = files.find(({ path }) => path === 'topology.json')?.content ?? '';
      expect(readDocument(text, 'topology.json')).toMatchObject({ ok: true });
    },
  );

  it('adds other files, but never replaces its own', () => {
    const extra = { mode: 0o644, syntax: 'text' } as const;
    const { files } = buildBundle(emptyTopology('x'), {
      language: 'en',
      extraFiles: [
        { ...extra, path: 'docs/cluster.mmd', content: 'graph TB\n' },
        { ...extra, path: 'README.md', content: 'mine\n' },
      ],
    });
    expect(files.map(({ path }) => path)).toContain('docs/cluster.mmd');
    expect(files.find(({ path }) => path === 'README.md')?.content).toContain('# x');
  });

  it('keeps the configs identical if shapes only move', () => {
    const document = topology().stacked(3).build();
    const moved = { ...document, layout: { 'host-m1': { x: 5, y: 7 } } };
    const configs = (of: typeof document) =>
      buildBundle(of, { language: 'en' }).files.filter(({ path }) => path !== 'topology.json');
    expect(configs(moved)).toEqual(configs(document));
  });

  it('names folders after their hosts, unique even ignoring case', () => {
    const document = topology()
      .stacked(3)
      .with(({ hosts }) => {
        ['Node', 'node', '../node'].forEach((name, at) => Object.assign(hosts[at] ?? {}, { name }));
      })
      .build();
    const folders = buildBundle(document, { language: 'en' }).files.flatMap(
      ({ path }) => /^hosts\/([^/]+)\/install\.sh$/.exec(path)?.[1] ?? [],
    );
    expect(folders.toSorted()).toEqual(['node', 'node-2', 'node-3']);
  });

  it('writes README and RUNBOOK in the language asked for, and configs in English', () => {
    const document = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const text = (language: 'en' | 'zh', path: string) =>
      buildBundle(document, { language }).files.find((file) => file.path === path)?.content;
    expect(text('zh', 'RUNBOOK.md')).toContain('## 步骤 1：');
    expect(text('en', 'RUNBOOK.md')).toContain('## Step 2: Load balancers');
    const config = 'hosts/lb-1/etc/haproxy/haproxy.cfg';
    expect(text('zh', config)).toBe(text('en', config));
  });

  it('lists the hosts in the runbook, starting with the holder of the VIP', () => {
    const document = topology().stacked(2).loadBalancers(2).vip('10.0.0.100').workers(1).build();
    const runbook =
      buildBundle(document, { language: 'en' }).files.find(({ path }) => path === 'RUNBOOK.md')
        ?.content ?? '';
    const steps = runbook.split('## The API does not respond')[0] ?? '';
    const copied = [...steps.matchAll(/ --send hosts\/(\S+) /gm)].map(([, name]) => name);
    expect(copied).toEqual(['lb-1', 'lb-2', 'master-1', 'master-2', 'worker-1']);
    expect(runbook).toContain(
      './on master-1 /etc/kubernetes/kubeadm/join-values.sh | ./on master-2 /etc/kubernetes/kubeadm/join.sh',
    );
  });

  it('notes what is missing for a cloud load balancer of an unknown provider', () => {
    const document = topology().stacked(3).cloudLoadBalancer('other').build();
    const { notes } = buildBundle(document, { language: 'en' });
    expect(notes.find(({ exporter }) => exporter === 'cloud')?.message.data).toMatchObject({
      endpoint: 'cloud',
      port: 6443,
    });
  });
});

describe('firewall', () => {
  const file = (path: string) =>
    buildBundle(topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build(), {
      language: 'en',
    }).files.find((each) => each.path === path)?.content;

  it('allows VRRP only between members of the VIP', () => {
    const rules = file('hosts/lb-1/etc/nftables.d/k8s-ha-lb.nft');
    expect(rules).toContain('elements = { 10.0.0.14, 10.0.0.15 }');
    expect(rules).toContain('iifname "eth0" meta nfproto ipv4 meta l4proto 112 @th,8,8 51 drop');
  });

  it('opens the kubelet port to a host outside the subnets only if it has a role', () => {
    const design = topology().stacked(3).workers(1).build();
    const worker = design.hosts.at(-1)!;
    worker.addresses = ['172.30.0.8'];
    design.hosts.push({ ...worker, id: 'spare', name: 'spare', addresses: ['172.30.0.9'] });
    design.network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: false });
    const { files } = buildBundle(design, { language: 'en' });
    const rules = files.find(({ path }) => path.endsWith('k8s-ha-master.nft'))?.content;
    expect(rules?.match(/172\.30\.[\d./]+/g)).toEqual(['172.30.0.8/32']);
  });

  it('allows only masters to reach stacked etcd, and keeps the API open', () => {
    const rules = file('hosts/master-1/etc/nftables.d/k8s-ha-master.nft');
    expect(rules).toContain('elements = { 10.0.0.11, 10.0.0.12, 10.0.0.13 }');
    expect(rules).not.toContain('6443');
    // Port 10250 is not filtered: without a subnet, a rule would block nodes that are not in the
    // design.
    expect(rules).not.toContain('10250');
  });
});
