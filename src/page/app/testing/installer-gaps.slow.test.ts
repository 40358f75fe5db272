import { describe, expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { InstallerId } from '../../../design/model/control-plane/installer.ts';
import { renderMessage, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { installerGapsOf, type GapId } from '../../../design/site/installer-gaps.ts';
import { chooseInstaller } from '../../../testing/designs/distribution-designs.ts';
import { withAddressesByName } from '../../../testing/plans/planned.ts';
import { topology, type TopologyBuilder } from '../../../testing/topology-builder.ts';
import { loadBalancingChoices } from '../../../advice/front-choices.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { ownSetupEdit } from '../../platform/react/own-setup.ts';
import { LineUser } from './line-user.ts';
import { fullVerdictText } from '../../../verdict/statement/statement.ts';
import { readinessOf } from '../../../bundle/draft/readiness.ts';
import { buildDesignBundle } from '../../../bundle/design-bundle.ts';

const say = (text: Message): string => renderMessage(text, 'en');
const empty = () => topology().profile('learning').cluster({ kubernetesVersion: '1.35.4' });
const nodes = (masters = 3) => empty().stacked(masters).workers(2);
const designFor = (installer: InstallerId, builder: TopologyBuilder): Topology =>
  chooseInstaller(installer, withAddressesByName(builder.build()));
const inIpv6 = (design: Topology): Topology => ({
  ...JSON.parse(JSON.stringify(design).replaceAll(/10\.0\.\d+\.(?=\d+")/g, 'fd00::')),
  cluster: { ...design.cluster, podSubnets: ['fd10::/56'], serviceSubnets: ['fd20::/112'] },
});
const vip = '10.0.0.200';

const designs: Readonly<Record<GapId, Topology>> = {
  kubeVip: designFor('kubeasz', nodes().kubeVip(vip)),
  secondVip: designFor(
    'kubeadm',
    nodes()
      .kubeVip(vip)
      .with(({ endpoints }) => {
        endpoints.push(
          Object.assign({}, endpoints[0], { id: 'b', name: 'b', address: '10.0.0.201' }),
        );
      }),
  ),
  ipv6KubeVip: inIpv6(designFor('kubekey', nodes().kubeVip(vip))),
  dns: designFor('kubekey', nodes().loadBalancers(2).dnsName(['lb1', 'lb2'])),
  balancerName: designFor('kubekey', nodes().cloudLoadBalancer('aws', { address: '' })),
  extraNodeProxy: designFor('kubespray', nodes().kubeVip(vip).nodeProxy()),
  externalEtcd: designFor('k0s', empty().controlPlanes(3).externalEtcd(3).kubeVip(vip)),
  evenEtcd: designFor('kubespray', nodes(4).kubeVip(vip)),
  ipv6Host: inIpv6(designFor('kubeasz', nodes().nodeProxy())),
  guestAgent: designFor('talos', nodes().cloudLoadBalancer('gcp', { address: '' })),
  ipInIp: designFor('kubeasz', nodes().nodeProxy().cluster({ environment: 'azure' })),
};

describe.each(Object.entries(designs))('the installer’s gap %s', (gap, design) => {
  it('is amber until the user takes it on, and stays a task in both downloads', () => {
    const user = new LineUser(design);
    expect(installerGapsOf(user.index).map((each) => each.gap)).toEqual([gap]);
    expect(user.sentence).toMatch(/^Cannot be built as designed: /);
    expect([judge(user.index).colour, user.errors]).toEqual(['amber', []]);
    const readiness = () => readinessOf(buildDesignBundle(user.index.topology, 'en'));
    expect(readiness()).toBe('unbuildable');
    const [waiver] = user.assessment.diagnostics.flatMap(
      (each) => ownSetupEdit(design, each, say) ?? [],
    );
    user.edit(waiver?.command);
    expect(judge(user.index).colour).toBe('green');
    expect(readiness()).not.toBe('unbuildable');
    for (const download of ['configs', 'installer'] as const) {
      const { files } = buildBundle(user.index.topology, { language: 'en', download });
      expect(files.find(({ path }) => path === 'README.md')?.content).toContain(
        '## What you must set up yourself',
      );
    }
  });

  it('is only a note without buttons in a running cluster', () => {
    const running = { ...design, checks: { ...design.checks, running: true } };
    const { statement, diagnostics } = new LineUser(running).assessment;
    const note = diagnostics.find(({ data }) => 'installerGap' in data)!;
    expect([statement.colour, note.severity]).toEqual(['green', 'info']);
    expect(note.fix ?? note.asksFront ?? ownSetupEdit(running, note, say)).toBeUndefined();
  });
});

it.each(['kubeVip', 'externalEtcd', 'evenEtcd', 'ipInIp', 'dns'] as const)(
  'repairs the gap %s with the first button',
  (gap) => {
    const user = new LineUser(designs[gap]);
    user.click(user.edits[0]!);
    expect([judge(user.index).colour, installerGapsOf(user.index)]).toEqual(['green', []]);
  },
);

it('marks kube-vip in the chooser for kubeasz, and recommends something else', () => {
  const [choice] = loadBalancingChoices(indexTopology(designFor('kubeasz', nodes())), ['kubeVip']);
  expect(choice).toMatchObject({ isRecommended: false, mark: { colour: 'amber' } });
  expect(say(choice!.mark.sentence)).toContain('kubeasz does not install kube-vip');
});

it('exports no second kube-vip, which would share the lease of the first', () => {
  const { endpoints } = designs.secondVip;
  const apart = endpoints.map((each, at) => ({
    ...each,
    members: at === 0 ? ['m1', 'm2'] : ['m3'],
  }));
  const { files } = buildBundle({ ...designs.secondVip, endpoints: apart }, { language: 'en' });
  const manifests = files.filter(({ path }) => path.endsWith('/kube-vip.yaml'));
  expect(manifests.map(({ content }) => content.includes(vip))).toEqual([true, true]);
});

it('numbers the user’s own task after the installation that undoes it', () => {
  const { files } = buildBundle(designs.dns, { language: 'en' });
  expect(files.find(({ path }) => path === 'README.md')?.content).toMatch(
    /kk create.*\n(?:(?!\d+\. ).*\n)*\d+\. \*\*Do this manually.*\/etc\/hosts/,
  );
});

it('names the gap together with lost requests, and keeps a condition of the verdict', () => {
  const verdictOf = (builder: TopologyBuilder): string =>
    say(fullVerdictText(judge(indexTopology(designFor('kubekey', builder)))));
  expect(verdictOf(nodes().dnsName(['m1', 'm2', 'm3']))).toMatch(
    /Some requests fail.*Cannot be built/,
  );
  const onAws = empty().cluster({ environment: 'aws' }).zones(3).stacked(3).workers(1);
  expect(verdictOf(onAws.cloudLoadBalancer('aws'))).toMatch(/^Cannot be built.*, if each zone/);
});

it('loses no requests with kubeasz if one etcd member stops, because each master uses all', () => {
  const { diagnostics, statement } = new LineUser(
    designFor('kubeasz', nodes().loadBalancers(2).vip(vip)),
  ).assessment;
  expect(diagnostics.map(({ rule }) => rule)).not.toContain('lb/tcp-check');
  expect(statement.colour).toBe('green');
});
