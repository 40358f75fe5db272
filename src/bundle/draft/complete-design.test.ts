import { expect, it } from 'vitest';
import { changeDesign } from '../../cli/edit/change-design.ts';
import { messageRenderer } from '../../cli/edit/voice.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { newKubernetesVersion } from '../../design/model/releases/newest.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology } from '../../testing/topology-builder.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { completeDesign } from './complete-design.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { judge } from '../../verdict/judge/judge.ts';

function bundleOf(design: Topology) {
  const bundle = buildDesignBundle(design, 'en');
  return {
    ...bundle,
    chosen: bundle.chosen.map((each) => renderMessage(each, 'en')),
    file: (name: string): string =>
      bundle.files.find(({ path }) => path.endsWith(name))?.content ?? '',
  };
}

const hosts = `name,role,address
fra-lb-01,lb,10.20.0.11
muc-lb-01,lb,10.20.0.12
cp1,master,10.20.0.21
cp2,master,10.20.0.22
cp3,master,10.20.0.23
`;

it('points the nodes of a list of hosts to its VIP, and installs the newest version', async () => {
  const { topology: listed } = await importFiles({ 'hosts.csv': hosts });
  const { file, chosen } = bundleOf(
    changeDesign(listed, { vip: '10.20.0.10' }, messageRenderer('en')),
  );
  expect(file('init.yaml')).toContain('controlPlaneEndpoint: 10.20.0.10:6443');
  expect(file('init.yaml')).toContain(`kubernetesVersion: v${newKubernetesVersion}`);
  expect(chosen).toEqual(
    expect.arrayContaining([
      'etcd runs on the masters.',
      `Kubernetes version: ${newKubernetesVersion}`,
    ]),
  );
  for (const line of chosen) expect(file('README.md')).toContain(line);
});

it('does not write the endpoint that an earlier import assumed', () => {
  const stored = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .cluster({ endpoint: '10.0.0.14' })
    .with(({ checks }) => void (checks.unknown = [{ fact: 'endpoint' }]));
  const { file, chosen } = bundleOf(stored.build());
  expect(file('init.yaml')).toContain('controlPlaneEndpoint: 10.0.0.100:6443');
  expect(chosen).toContain('DNS name of the API (or its address): 10.0.0.100');
});

it('gives load balancers the VIP that the verdict takes as likely, but keeps the verdict open', async () => {
  const { topology: listed } = await importFiles({ 'hosts.csv': hosts });
  const { file, chosen } = bundleOf(listed);
  expect(file('keepalived.conf')).toContain('192.0.2.10');
  expect(chosen).toContain('The load balancers share a VIP.');
  expect(file('README.md')).not.toMatch(/Survives the loss of any one host\.$/m);
  expect(file('README.md')).toContain(printedVerdict(listed));
});

it.each([
  ['IPv4', {}, '192.0.2.'],
  [
    'IPv6',
    { podSubnets: ['fd00:10:244::/56'], serviceSubnets: ['fd00:10:96::/112'] },
    '2001:db8::',
  ],
])(
  'exports all files of a sketch with %s, and keeps the examples out of its design',
  (_, networks, prefix) => {
    const sketch = topology()
      .stacked(3)
      .loadBalancers(2)
      .workers(1)
      .vip('')
      .cluster({ endpoint: '', ...networks })
      .with((design) => design.hosts.forEach((host) => void (host.addresses = [])))
      .build();
    const { absent, chosen, errors, file } = bundleOf(sketch);
    expect([absent, errors]).toEqual([[], []]);
    expect(chosen.filter((each) => each.includes(prefix))).toHaveLength(7);
    expect(file('README.md')).toContain('## This bundle is a draft');
    expect(JSON.parse(file('topology.json'))).toEqual(JSON.parse(writeDocument(sketch)));
  },
);

it('is no draft once everything is stated', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .cluster({ endpoint: '' })
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget: 's3://backup' }))
    .build();
  const { chosen, file } = bundleOf(design);
  expect(chosen).toEqual([]);
  expect(file('README.md')).not.toContain('draft');
});

it('uses the real name of the company’s load balancer instead of an example', () => {
  const design = topology()
    .stacked(3)
    .externalLoadBalancer([], { address: 'k8s-api.bank.example' })
    .build();
  const { files } = bundleOf(design);
  const withExample = files.filter(
    ({ path, content }) => path !== 'topology.json' && content.includes('api.example.internal'),
  );
  expect(withExample.map(({ path }) => path)).toEqual([]);
});

it('does not let a firewall allow the subnet of a template whose hosts have real addresses', () => {
  const design = templateById('stacked-3-zones')!.build();
  design.hosts.forEach((host, at) => void (host.addresses = [`172.16.0.${at + 11}`]));
  expect(bundleOf(design).file('k8s-ha-master.nft')).not.toContain('10.0.0.0/24');
});

it('gives the stated address of the API to the load balancer that clients use', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(1)
    .cluster({ endpoint: '10.20.0.21' })
    .with(({ hosts }) => hosts.forEach((host) => void (host.addresses = [])))
    .build();
  const { index } = completeDesign(design);
  expect(index.hosts.get('host-lb1')?.addresses).toEqual(['10.20.0.21']);
  expect(printedVerdict(index)).toBe(printedVerdict(design));
});

it('does not take an example for a sign that a VIP is in the wrong subnet', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ hosts }) => {
      Object.assign(
        hosts.find(({ id }) => id === 'host-lb1')!,
        { addresses: [] },
      );
      Object.assign(
        hosts.find(({ id }) => id === 'host-lb2')!,
        { addresses: ['10.0.1.5'] },
      );
    })
    .build();
  expect(printedVerdict(completeDesign(design).index)).toBe(printedVerdict(design));
});

it('gives examples of the family of the VIP, so that the draft has the files for it', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('fd00::10')
    .with(({ hosts }) => hosts.forEach((host) => void (host.addresses = [])))
    .build();
  const { absent } = buildDesignBundle(design, 'en');
  expect(absent.filter(({ path }) => path.startsWith('hosts/'))).toEqual([]);
});

it('gives a draft the verdict of its sketch, whatever the user has answered', () => {
  for (const zones of [2, 3]) {
    const drawn = topology().zones(zones).loadBalancers(2).stacked(3).vip('').build();
    const sketch = indexTopology({
      ...drawn,
      hosts: drawn.hosts.map((host) => ({ ...host, addresses: [] })),
      network: { ...drawn.network, hostSubnets: [] },
    });
    const fact = { fact: 'subnet', element: drawn.endpoints[0]!.id } as const;
    const { answers } = questionOf(sketch, fact)!;
    expect(answers).toHaveLength(2);
    for (const { commands } of answers) {
      const draft = new DesignDraft(sketch);
      for (const command of commands) draft.run(command);
      const { index } = completeDesign(draft.index.topology);
      expect(judge(index).sentence).toEqual(judge(draft.index).sentence);
    }
  }
});

it('begins the README with the verdict of the design, if one of its hosts is down', () => {
  const design = topology().loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const down = design.hosts.with(0, {
    ...design.hosts[0]!,
    faults: [{ kind: 'host-down', place: 'notes' }],
  });
  const readme = bundleOf({ ...design, hosts: down }).file('README.md');
  expect(readme.match(/Fails if|every host running: Survives|Survives/g)).toEqual([
    'Fails if',
    'every host running: Survives',
  ]);
});

it('neither answers nor reopens the question about a VIP across zones', () => {
  const open = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const fromTemplate = templateById('stacked-3-zones')!.build();
  const states = [open, fromTemplate].map((each) => judge(completeDesign(each).index).state);
  expect(states).toEqual(['depends', 'survives']);
});
