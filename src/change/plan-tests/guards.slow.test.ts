import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { expectExitStatus, hostsWithHarmCheck } from '../../testing/hosts/simulated-cluster.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

interface Shape {
  readonly software: 'haproxy' | 'nginx';
  readonly external: boolean;
  readonly ipv6: boolean;
  readonly dns: boolean;
}

function designOf({ software, external, ipv6, dns }: Shape, workers: number): Topology {
  const inFamily = (address: string) => (ipv6 ? address.replace('10.0.0.', 'fd00::') : address);
  const bare = topology().cluster({
    clusterName: 'shop',
    podNetwork: 'https://example.com/network.yaml',
    ...(ipv6 && { podSubnets: ['fd01::/56'], serviceSubnets: ['fd02::/112'] }),
  });
  const nodes = external ? bare.controlPlanes(2).externalEtcd(3) : bare.stacked(3);
  const balanced = nodes.workers(workers).loadBalancers(2, { software });
  const whole = dns ? balanced.dnsName(['lb1', 'lb2']) : balanced.vip(inFamily('10.0.0.100'));
  const design = withAddressesByName(whole.build());
  for (const host of design.hosts) host.addresses = host.addresses.map(inFamily);
  return design;
}

it.each<Shape>([
  { software: 'haproxy', external: true, ipv6: true, dns: false },
  { software: 'nginx', external: false, ipv6: false, dns: true },
])(
  'begins no plan with an outdated design, a lost host that runs, or a foreign new host: %j',
  (shape) => {
    const design = (workers: number) => designOf(shape, workers);
    const hosts = hostsWithHarmCheck(design(1));
    hosts.happen('cluster/dns');
    expectExitStatus(0, hosts.setup());
    hosts.exportDesign(design(2));
    const planFiles = (from: number, to: number, dead: string[] = []) =>
      planBundle(checkedPlan(design(from), design(to), { dead }), { from: 'a', to: 'b' }, 'en');
    const addWorker = planFiles(1, 2);
    const start = (files: typeof addWorker) => {
      hosts.unpack('plan', files);
      return hosts.run('sh plan/change.sh', { input: 'yes\n' });
    };
    expect(expectExitStatus(3, start(planFiles(2, 3)))).toMatch(
      /^This plan’s starting design differs from/,
    );
    expect(expectExitStatus(1, start(planFiles(1, 1, ['host-lb2'])))).toContain(
      'they are still running',
    );

    hosts.happen('worker-2/var/lib/rancher/k3s/agent/token');
    const ofK3s = hosts.filesOn('worker-2');
    expect(expectExitStatus(3, start(addWorker))).toContain('belong to another cluster');
    expect(hosts.filesOn('worker-2')).toEqual(ofK3s);
    hosts.wipe('worker-2');

    hosts.happen('worker-2/etc/kubernetes/kubelet.conf');
    const before = hosts.filesOn('worker-2');
    expect(expectExitStatus(3, start(addWorker))).toContain('belong to another cluster');
    expect(hosts.filesOn('worker-2')).toEqual(before);

    // Marks the host as part of another cluster with the same name, which the script must also
    // detect.
    hosts.happen('worker-2/etc/quorate/cluster', 'shop\n');
    expect(expectExitStatus(3, start(addWorker))).toContain('belong to another cluster');
    hosts.forget('worker-2/etc/quorate');

    // The host is off at the first attempt.
    hosts.happen('worker-2/off');
    expectExitStatus(1, start(addWorker));
    hosts.forget('worker-2/off');
    expect(expectExitStatus(3, start(addWorker))).toContain('belong to another cluster');
    expect(hosts.filesOn('worker-2')).toEqual(before);

    hosts.wipe('worker-2');
    expectExitStatus(0, start(addWorker));
    // Simulates a host that an unfinished plan has joined: its marker has the cluster's name, but
    // not yet the masters.
    hosts.forget('worker-2/etc/quorate/masters');
    expectExitStatus(0, start(addWorker));
  },
);
