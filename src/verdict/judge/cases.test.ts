import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { fatalLossRule } from '../../design/model/requirements/waivers.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from './judge.ts';

const sound = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const behindTcpCheck = (zones = 0) =>
  topology()
    .zones(zones)
    .stacked(3)
    .loadBalancers(2, { healthCheck: 'tcp' })
    .vip('10.0.0.100')
    .oneSegment();
const twoRooms = () =>
  topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();
const accepting =
  (element: string | undefined) =>
  ({ checks }: Topology): void => {
    checks.waivers.push({ rule: fatalLossRule, element, severity: 'off', reason: 'Known' });
  };
const tooSmall = ({ hosts }: Topology): void => void (hosts[0]!.cpus = 1);
const running = ({ checks, cluster }: Topology): void => {
  checks.running = true;
  checks.runningVersion = cluster.kubernetesVersion;
};
const overlap = { serviceSubnets: ['10.244.0.0/20'] };
const lackingVersion = { installer: 'kubespray', kubernetesVersion: '1.37.4' } as const;

/** The number is that of the case in the comment of `judge`. 0: none applies. */
it.each([
  [
    1,
    'a mistyped address',
    sound().with(({ hosts }) => void (hosts[0]!.addresses = ['10.0.0.256'])),
    'red down',
    /10\.0\.0\.256/,
  ],
  [1, 'a refusal', sound().with(tooSmall), 'red down', /^Installation would fail: /],
  [
    2,
    'an open question',
    twoRooms().with(({ hosts }) => void delete hosts[2]!.failureDomain),
    'amber depends',
    /, if master-3 is in a separate zone/,
  ],
  [3, 'a fatal loss', twoRooms(), 'red fails', /^Fails if zone-a is lost: /],
  [3, 'lost requests', behindTcpCheck(), 'amber survives', /Some requests fail if etcd on /],
  [
    3,
    'a waiver without an element',
    twoRooms().with(accepting(undefined)),
    'red fails',
    /^Fails if zone-a/,
  ],
  [
    3,
    'a host in an accepted zone',
    topology()
      .zones(2)
      .stacked(3)
      .loadBalancers(1)
      .vip('10.0.0.100')
      .oneSegment()
      .with(accepting('zone-a')),
    'red fails',
    /^Fails if lb-1 is lost/,
  ],
  [
    3,
    'one accepted loss of two',
    topology().stacked(1).loadBalancers(1).vip('10.0.0.100').with(accepting('host-m1')),
    'red fails',
    /^Fails if lb-1 is lost/,
  ],
  [
    3,
    'lost requests beside an accepted loss',
    behindTcpCheck(2).with(accepting('zone-a')),
    'amber fails',
    /\(risk accepted\)\. Some requests fail if etcd/,
  ],
  [
    3,
    'a VIP in a cloud',
    sound().cluster({ environment: 'aws' }),
    'red down',
    /: a keepalived VIP cannot fail over in AWS$/,
  ],
  [
    3,
    'a port that is taken',
    topology().stacked(3).loadBalancersOnMasters(6443).vip('10.0.0.100'),
    'red down',
    /: two processes on one host use port 6443$/,
  ],
  [
    3,
    'the only etcd member behind kube-vip',
    topology().controlPlanes(2).externalEtcd(1).kubeVip('10.0.0.100'),
    'red fails',
    /^Fails if etcd-1 is lost: no etcd members are left$/,
  ],
  [
    4,
    'a master without its etcd member',
    topology().stacked(3).controlPlanes(1).loadBalancers(2).vip('10.0.0.100'),
    'amber survives',
    /^Design error: master-4 has no etcd member$/,
  ],
  [
    4,
    'a missed goal',
    topology()
      .stacked(5)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .with(({ checks }) => void (checks.goal = { hosts: 2, zones: 0 })),
    'amber survives',
    /^Misses its goal: fails if lb-1 and lb-2 are lost$/,
  ],
  [4, 'an error', sound().cluster(overlap), 'amber survives', /^Design error: /],
  [
    4,
    'an error beside an accepted loss',
    twoRooms().cluster(overlap).with(accepting('zone-a')),
    'amber fails',
    /^Design error: /,
  ],
  [
    4,
    'a refusal of a running cluster',
    sound().with(tooSmall).with(running),
    'amber survives',
    /^Reinstallation would fail: /,
  ],
  [
    5,
    'a version that the installer lacks',
    sound().cluster(lackingVersion),
    'amber survives',
    /^Cannot be built as designed: Kubespray .* does not support Kubernetes 1\.37\.4$/,
  ],
  [
    5,
    'a load balancer that the provider lacks',
    topology().cluster({ environment: 'alibaba' }).stacked(3).cloudLoadBalancer('alibaba'),
    'amber survives',
    /needs at least two zones$/,
  ],
  [
    6,
    'an error that depends on a question',
    topology()
      .stacked(3)
      .kubeVip('10.0.0.100')
      .loadBalancers(1)
      .with(({ checks }) => void (checks.unknown = [{ fact: 'load-balancers' }])),
    'amber depends',
    /^Survives the loss of any one host, if /,
  ],
  [
    6,
    'a warning that doubts',
    topology()
      .cluster({ environment: 'aws', endpoint: '10.0.0.100' })
      .zones(3)
      .stacked(3)
      .cloudLoadBalancer('aws', { address: '10.0.0.100' }),
    'amber depends',
    /, if clients use the DNS name/,
  ],
  [
    7,
    'an accepted zone',
    twoRooms().with(accepting('zone-a')),
    'none fails',
    /^Survives the loss of any one host, but fails if zone-a is lost \(risk accepted\)$/,
  ],
  [
    7,
    'an accepted lab',
    topology().profile('learning').stacked(1).with(accepting('host-m1')),
    'none fails',
    /^Fails if master-1 is lost \(risk accepted\)$/,
  ],
  [
    7,
    'an accepted zone of RKE2',
    behindTcpCheck(2).cluster({ installer: 'rke2' }).with(accepting('zone-a')),
    'none fails',
    /\(risk accepted\)$/,
  ],
  [
    0,
    'five masters behind two appliances',
    topology().zones(1).stacked(5).externalLoadBalancer(['zone-a', 'zone-a']),
    'green survives',
    /^Survives the loss of any two hosts \(at least one of f5-1 and f5-2 must stay up\)$/,
  ],
  [0, 'a sound design', sound(), 'green survives', /^Survives the loss of any one host$/],
  [
    0,
    'the installer’s own TCP check',
    behindTcpCheck().cluster({ installer: 'rke2' }),
    'green survives',
    /^Survives the loss of any one host$/,
  ],
  [
    0,
    'a version that already runs',
    sound().cluster(lackingVersion).with(running),
    'green survives',
    /^Survives the loss of any one host$/,
  ],
  [
    0,
    'k3s without an endpoint',
    topology().cluster({ installer: 'k3s' }).stacked(3),
    'green survives',
    /^Survives the loss of any one host \(nodes fail over/,
  ],
])('case %i: %s', (_case, _name, design, look, sentence) => {
  const said = judge(indexTopology(design.build()));
  expect([`${said.colour ?? 'none'} ${said.state}`, renderMessage(said.sentence, 'en')]).toEqual([
    look,
    expect.stringMatching(sentence),
  ]);
});
