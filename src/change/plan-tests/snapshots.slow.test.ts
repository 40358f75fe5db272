import { cpSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import {
  expectExitStatus,
  installedHosts,
  shopDesign,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

function design(settings: Partial<Cluster> = {}): Topology {
  const shop = shopDesign(3, 0);
  return { ...shop, cluster: { ...shop.cluster, kubernetesVersion: '1.35.2', ...settings } };
}

const planTo = (settings: Partial<Cluster>) =>
  planBundle(checkedPlan(design(), design(settings)), { from: 'a', to: 'b' }, 'en');
const upgrade = planTo({ kubernetesVersion: '1.35.3' });

/** Runs a plan while etcd holds `data`. */
function change(hosts: SimulatedHosts, status: number, data: string, words = 'plan/change.sh') {
  hosts.happen('cluster/data', data);
  return expectExitStatus(status, hosts.run(`sh ${words}`, { input: 'yes\n'.repeat(9) }));
}

/** A cluster on which `kubeadm upgrade` fails on the first master, after the snapshot. */
function failingUpgrade(): SimulatedHosts {
  const hosts = installedHosts(design());
  hosts.unpack('plan', upgrade);
  hosts.happen('master-1/upgrade-fails');
  return hosts;
}

const namedIn = (said: string): string =>
  /If you need to roll back.*\n +(\S+)/.exec(said)?.[1] ?? 'none';
const contentOf = (hosts: SimulatedHosts, file: string): string =>
  expectExitStatus(0, hosts.run(`cat plan/${file}`)).trim();

it('names the first attempt after a resumed run, after --undo, and in another clone', () => {
  const hosts = failingUpgrade();
  expect(change(hosts, 0, 'weeks ago', 'plan/change.sh --to 1')).not.toMatch(
    /need to roll back|No host/,
  );
  const first = change(hosts, 1, 'before');
  const file = namedIn(first);
  expect(contentOf(hosts, file)).toBe('before');
  const [, entry = 'none'] = /Saved a snapshot: (private\/before-kubernetes.*)/.exec(first) ?? [];
  expect(entry).toMatch(/^\S+-1\.35\.3-\d{8}T\d{6}Z\.db cluster=shop host=10\.0\.0\.21 time=2/);
  expect(contentOf(hosts, 'private/snapshots.log').split('\n')).toContain(entry);

  expect(namedIn(change(hosts, 1, 'resumed'))).toBe(file);
  const undo = hosts.run('sh plan/change.sh --undo 2', { input: 'shop\nyes\nyes\n' });
  expect(namedIn(expectExitStatus(0, undo))).toBe(file);
  expect(undo.said).not.toMatch(/etcd-restore|downgrade 1/);
  expect(namedIn(change(hosts, 1, 'after the undo'))).toBe(file);

  hosts.unpack('again', planTo({ kubernetesVersion: '1.35.3', auditLog: true }));
  const again = hosts.run('sh again/change.sh --to 1', { input: 'shop\n' });
  expect(namedIn(expectExitStatus(0, again))).toBe(file);

  hosts.unpack('clone', upgrade);
  hosts.happen('master-2/off');
  const inClone = change(hosts, 1, 'in the clone', 'clone/change.sh');
  expect(namedIn(inClone)).toBe(file);
  expect(inClone).toContain('That file is not in this directory');
  expect(contentOf(hosts, 'private/before-kubernetes-*.db').split('\n')).toEqual([
    'before',
    'resumed',
    'after the undo',
  ]);
});

it('asks before it starts on a half-finished plan, and names that plan’s snapshot', () => {
  const hosts = failingUpgrade();
  const first = change(hosts, 1, 'before');
  expect(first).not.toContain('To roll back the step');
  hosts.unpack('other', planTo({ kubernetesVersion: '1.35.4' }));
  const said = change(hosts, 3, 'half upgraded', 'other/change.sh');
  expect(said).toContain('Another plan stopped at its step 2');
  expect(said).toContain(`${namedIn(first)} cluster=shop`);
  expect(said).not.toContain('Saved a snapshot');

  hosts.run(`echo damaged >plan/${namedIn(first)}`);
  const resumed = change(hosts, 1, 'resumed');
  expect(resumed).toMatch(/Do not restore that file[^]*Later attempts/);
  expect(first + resumed).not.toContain('follows an unfinished plan');

  const anyway = hosts.run('sh other/change.sh', { input: `shop\n${'yes\n'.repeat(9)}` });
  const [, afterwards] = expectExitStatus(1, anyway).split('If you need to roll back');
  expect(afterwards).toContain(`${namedIn(first)} cluster=shop`);
});

it('names no snapshot of another cluster with the same name that has used the folder', () => {
  const [other, hosts] = [failingUpgrade(), failingUpgrade()];
  change(other, 1, 'other cluster');
  const [from = '', to = ''] = [other, hosts].map(({ folder }) => path.join(folder, '../plan'));
  cpSync(from, to, { recursive: true, verbatimSymlinks: true });
  expect(contentOf(hosts, namedIn(change(hosts, 1, 'own cluster')))).toBe('own cluster');
  expect(contentOf(hosts, 'private/before-kubernetes-*.db')).toBe('other cluster\nown cluster');
});

it('repeats step 1 without its tasks, and replaces no snapshot', () => {
  const hosts = installedHosts(design());
  hosts.unpack('plan', planTo({ imageRegistry: 'registry.example.com/k8s' }));
  expectExitStatus(0, hosts.run('mkdir plan/private && echo old >plan/private/before-change.db'));
  expect(change(hosts, 3, 'one', 'plan/change.sh --to 1')).toContain('Your turn');
  change(hosts, 0, 'two', 'plan/change.sh --to 1');
  expect(change(hosts, 0, 'three', 'plan/change.sh --to 1')).not.toContain('Your turn');
  expect(contentOf(hosts, 'private/before-change.db')).toBe('three');
  expect(contentOf(hosts, 'private/before-change-*.db')).toBe('one\ntwo\nthree');
  expect(contentOf(hosts, 'private/before-change.db.*')).toBe('old');
});

it('refuses a folder that is half written, and asks in one that has another plan', () => {
  const hosts = installedHosts(design());
  hosts.unpack('plan', upgrade);
  const writeList = (folder: string, line: string) =>
    hosts.run(`echo '${line}' >${folder}/quorate-checksums.txt`);
  const sum = '0'.repeat(64);
  for (const script of ['plan/change.sh', 'bundle/setup.sh']) {
    writeList(path.dirname(script), `# ${sum}  README.md`);
    expect(change(hosts, 2, '', script)).toContain('did not finish writing this directory');
  }
  writeList('plan', `${sum}  PLAN.md`);
  expect(change(hosts, 3, '')).toMatch(/^This script is left over from an earlier plan/);
  expect(change(hosts, 1, '', 'plan/change.sh --check 2')).not.toContain('earlier plan');
  writeList('plan', `${sum}  change.sh`);
  change(hosts, 0, 'data', 'plan/change.sh --to 1');
});
