/** The key for Secrets on simulated hosts: its copies, and plans that rely on it. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { encryptionFile } from '../../design/site/api-server-settings.ts';
import {
  expectExitStatus,
  hostsWithHarmCheck,
  installedHosts,
  shopDesign,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

function design(settings: Partial<Cluster> = {}): Topology {
  const shop = shopDesign(3, 0);
  return { ...shop, cluster: { ...shop.cluster, encryptSecrets: true, ...settings } };
}

/** The contents of the saved copies, oldest first, after a check that only their owner reads them. */
function copiesIn({ folder }: SimulatedHosts, name = 'bundle'): string[] {
  const saved = path.join(folder, '..', name, 'private');
  expect(readFileSync(path.join(saved, '.gitignore'), 'utf8')).toBe('*\n');
  return readdirSync(saved)
    .filter((file) => file.startsWith('encryption-'))
    .map((file) => {
      expect(statSync(path.join(saved, file)).mode & 0o777).toBe(0o600);
      return readFileSync(path.join(saved, file), 'utf8');
    });
}

it('saves each key that setup.sh finds once, and prints none', () => {
  const hosts = hostsWithHarmCheck(design());
  const said = [hosts.setup(), hosts.setup()].map((ran) => expectExitStatus(0, ran)).join('');
  const first = hosts.read(`master-1${encryptionFile}`);
  expect(copiesIn(hosts)).toEqual([first]);
  expect(said).toContain('private/encryption-');
  expect(said + hosts.run('cat bundle/private/logs/*').said).not.toContain('secret: ');

  hosts.happen(`master-1${encryptionFile}`, 'changed by hand\n');
  expectExitStatus(0, hosts.setup());
  expect(copiesIn(hosts)).toEqual([first, 'changed by hand\n']);
});

it.each([
  ['etc/kubernetes/manifests/kube-apiserver.yaml', (text = '') => text.replace('- --', '# $&')],
  [encryptionFile.slice(1), () => ''],
])('stops a plan in step 1 if a master’s %s lacks the encryption', (file, edit) => {
  const hosts = installedHosts(design());
  const plan = checkedPlan(design(), design({ auditLog: true }));
  hosts.unpack('plan', planBundle(plan, { from: 'a', to: 'b' }, 'en'));
  const change = (words = '') => hosts.run(`sh plan/change.sh ${words}`, { input: 'yes\n' });
  expectExitStatus(0, change('--to 1'));
  hosts.happen(`master-2/${file}`, edit(hosts.read(`master-2/${file}`)));
  const state = () => hosts.filesOn('master-2').filter((each) => !each.includes('/etc/quorate/'));
  const before = state();
  const said = expectExitStatus(1, change());
  expect(said).toMatch(/master-2: The running design encrypts Secrets/);
  expect(said).not.toMatch(/master-1: The running|--from 2/);
  expect(state()).toEqual(before);
});
