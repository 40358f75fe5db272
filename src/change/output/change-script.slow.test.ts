import { expect, it } from 'vitest';
import {
  installedHosts,
  expectExitStatus,
  shopDesign,
} from '../../testing/hosts/simulated-cluster.ts';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from './plan-bundle.ts';

it('keeps its progress and the new design on the masters, and is not done with a node gone', () => {
  const [from, to] = [shopDesign(3, 1), shopDesign(3, 2)];
  const hosts = installedHosts(from);
  const files = planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en');
  for (const folder of ['here', 'elsewhere']) hosts.unpack(folder, files);
  hosts.exportDesign(to);
  expectExitStatus(0, hosts.run('sh here/change.sh --to 2'));
  expect(expectExitStatus(2, hosts.setup())).toContain('A plan is in progress');
  expect(expectExitStatus(0, hosts.run('sh elsewhere/change.sh'))).toMatch(
    /^Step 2: .*\n.*nothing to do/,
  );
  expect(hosts.read('master-2/etc/quorate/topology.json')).toContain('worker-2');
  expect(expectExitStatus(0, hosts.setup())).not.toContain('Installing files');
  hosts.forget('worker-2/node');
  expect(expectExitStatus(1, hosts.run('sh here/change.sh'))).toContain('no node/worker-2');
});

const planBundleFor = (from: Topology, to: Topology) =>
  planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en');

it('does not start from an outdated design, nor repeat itself after setup.sh', () => {
  const hosts = installedHosts(shopDesign(3, 1));
  hosts.unpack('outdated', planBundleFor(shopDesign(3, 2), shopDesign(3, 3)));
  for (const options of ['', '--from 2']) {
    const said = expectExitStatus(3, hosts.run(`echo yes | sh outdated/change.sh ${options}`));
    expect(said).toMatch(/^This plan’s starting design differs from.*\n {4}worker-2\n/);
    expect(said).not.toContain('Step');
    expect(said).toContain(
      'installed design has been saved to outdated/private/installed.topology.json',
    );
  }
  expect(hosts.run('cat outdated/private/installed.topology.json').said).toContain('worker-1');
  hosts.unpack('right', planBundleFor(shopDesign(3, 1), shopDesign(3, 2)));
  hosts.exportDesign(shopDesign(3, 2));
  expectExitStatus(0, hosts.run('sh right/change.sh'));
  hosts.exportDesign(shopDesign(3, 1));
  expect(expectExitStatus(2, hosts.setup())).toContain('would remove worker-2');
  hosts.exportDesign(shopDesign(3, 3));
  expectExitStatus(0, hosts.setup());
  expect(expectExitStatus(2, hosts.run('sh right/change.sh'))).toContain(
    'The cluster has been changed again since',
  );
});

it.each(['change.sh', 'PLAN.md'])('%s asks only for a new VIP whether it is free', (file) => {
  const design = (vip: string, workers: number) =>
    topology().stacked(3).loadBalancers(2).vip(vip).workers(workers).build();
  const asked = (to: Topology) =>
    planBundleFor(design('10.0.0.100', 0), to)
      .find(({ path }) => path === file)
      ?.content.match(/(?<=ip neigh show to )[\d.]+/g);
  expect(asked(design('10.0.0.101', 0))).toEqual(['10.0.0.101']);
  expect(asked(design('10.0.0.100', 1))).toBeNull();
});

it('lists the lost edits of all dry runs, and offers to give them up only if that is safe', () => {
  const [from, to] = [shopDesign(2, 0), shopDesign(3, 0)];
  const hosts = installedHosts(from);
  hosts.unpack('plan', planBundleFor(from, to));
  hosts.exportDesign(to);
  const lost = (line: string): string =>
    `From it, kubeadm would write manifests that lack or change these:\n  ${line}\n`;
  hosts.happen('master-1/dry-run-files-1', lost('fields of etcd: dnsPolicy'));
  const stopWith = (complaint: string): string => {
    hosts.happen('master-2/dry-run-cluster', complaint);
    const said = expectExitStatus(1, hosts.run('sh plan/change.sh'));
    expect(said).toContain('fields of etcd: dnsPolicy');
    return said;
  };

  const encrypted = stopWith(lost('flags of kube-apiserver: --v --encryption-provider-config'));
  expect(encrypted).toContain('Secrets would become unreadable');
  expect(encrypted).not.toContain('--from');
  expect(stopWith('kubeadm cannot say what it would write\n')).not.toContain('--from');
  expect(stopWith(lost('flags of etcd: --log-level'))).toMatch(
    /--log-level[^]*`etcd\.local`[^]*: sh plan\/change\.sh --from 2\n$/,
  );
  expectExitStatus(0, hosts.run('sh plan/change.sh --from 2', { input: 'yes\n'.repeat(9) }));
  expect(hosts.read('master-3/master')).toBeDefined();
});

it('names the package if crictl is missing', () => {
  const hosts = installedHosts(shopDesign(3, 1));
  hosts.unpack('plan', planBundleFor(shopDesign(3, 1), shopDesign(3, 2)));
  hosts.exportDesign(shopDesign(3, 2));
  const said = expectExitStatus(1, hosts.run('rm bin/crictl && sh plan/change.sh'));
  expect(said).toContain('master-3: crictl is missing: install the package cri-tools');
  expect(said).not.toContain('--from');
});
