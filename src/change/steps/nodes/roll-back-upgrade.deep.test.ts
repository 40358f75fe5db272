import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Topology } from '../../../design/model/topology.ts';
import { planWithTexts, withAddressesByName } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { oldManifestsFile } from './roll-back-upgrade.ts';

const stacked = () => topology().stacked(3).workers(1);

function rollbackOf(design: Topology, from: string, to: string): string {
  const at = (kubernetesVersion: string): Topology => ({
    ...withAddressesByName(design),
    cluster: { ...design.cluster, kubernetesVersion },
  });
  return planWithTexts(at(from), at(to)).steps('upgrade-kubernetes')[0]?.undo ?? '';
}

it('warns, then checks, then takes every kubelet back, and only then stops the API', () => {
  const undo = rollbackOf(stacked().build(), '1.35.2', '1.36.2');
  expect(undo).toMatch(/^A rollback loses all writes.*not support downgrades.*finish the upgrade/);
  const order = [
    'cksum </var/backups/etcd/restore.db',
    '--dry-run',
    "master-3,worker-1 'sh -s check-downgrade 1.35.2'",
    "'sh -s check 1.35.2 1.36.2' <tools/old-manifests.sh",
    "master-3,worker-1 'sh -s downgrade 1.35.2 kubeadm kubelet kubectl'",
    'mkdir -p /etc/kubernetes/stopped',
    'sh -s stage',
    'mv /etc/kubernetes/stopped/*.yaml',
  ].map((command) => undo.indexOf(command));
  expect(order).not.toContain(-1);
  expect(order).toEqual(order.toSorted((a, b) => a - b));
});

it('has commands for a minor version that has no patch release yet', () => {
  expect(rollbackOf(stacked().build(), '1.37.4', '1.38.0')).toContain('check 1.37.4 1.38.0');
});

it.each([
  ['takes etcd from 3.5', stacked(), '1.33.13', '1.34.9'],
  ['several upgrades', stacked(), '1.34.9', '1.36.2'],
  ['one of the designs does not specify the full', stacked(), '1.35', '1.36.2'],
  ['stacked etcd member', topology().controlPlanes(3).externalEtcd(3), '1.35.2', '1.36.2'],
  ['kube-vip', stacked().kubeVip('10.0.0.100'), '1.35.2', '1.36.2'],
])('has no commands, and says: %s', (reason, design, from, to) => {
  const undo = rollbackOf(design.build(), from, to);
  expect(undo).toContain(reason);
  expect(undo).toContain('snapshots.log');
  expect(undo).not.toMatch(/etcd-restore|node-packages/);
});

describe('old-manifests.sh', () => {
  const programs = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
  const backup = (time: number): string => `tmp/kubeadm-backup-manifests-${time}`;

  /** @param folders the versions of Kubernetes and etcd in folders of `/etc/kubernetes` */
  function master(folders: Readonly<Record<string, readonly [string, string]>>) {
    const root = mkdtempSync(path.join(tmpdir(), 'quorate-manifests-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    for (const [folder, [version, etcd]] of Object.entries(folders)) {
      mkdirSync(path.join(root, folder), { recursive: true });
      for (const name of [...programs, 'etcd']) {
        const tag = name === 'etcd' ? `${etcd}-0` : `v${version}`;
        const text = `# ${folder}\n    image: mirror.example:5000/${name}:${tag}\n`;
        writeFileSync(path.join(root, folder, `${name}.yaml`), text);
      }
    }
    const script = oldManifestsFile('').content.replaceAll('/etc/kubernetes', root);
    return {
      run: (action: string, crictl = 'true') =>
        spawnSync('sh', ['-s', action, '1.35.2', '1.36.2'], {
          input: `crictl() { ${crictl}; }\n${script}`,
          encoding: 'utf8',
        }),
      /** The folder from which each manifest in `folder` comes. */
      origins: (folder: string): string[] =>
        readdirSync(path.join(root, folder)).map(
          (file) => /# (.*)/.exec(readFileSync(path.join(root, folder, file), 'utf8'))?.[1] ?? '',
        ),
    };
  }
  const upgraded = { manifests: ['1.36.2', '3.6.8'] } as const;

  it('takes the last manifests of the old version, whatever is older or newer', () => {
    const { run, origins } = master({
      ...upgraded,
      [backup(1)]: ['1.35.2', '3.6.5'],
      [backup(2)]: ['1.35.2', '3.6.5'],
      [backup(3)]: ['1.35.20', '3.6.5'],
      [backup(4)]: ['1.36.2', '3.6.8'],
    });
    expect(run('check').status).toBe(0);
    expect(run('check', 'false').stderr).toContain('cannot get the image');
    expect(origins('manifests')).toHaveLength(4);
    for (const action of ['stage', 'check', 'stage']) expect(run(action).status).toBe(0);
    expect(origins('stopped')).toEqual(programs.map(() => backup(2)));
    expect(origins('manifests')).toEqual(['manifests']);
  });

  it('leaves a master that was not upgraded its own', () => {
    const old = ['1.35.2', '3.6.5'] as const;
    const { run, origins } = master({ manifests: old, [backup(1)]: old });
    for (const action of ['check', 'stage']) expect(run(action).status).toBe(0);
    expect(origins('manifests')).toEqual(['manifests', 'manifests', 'manifests', 'manifests']);
  });

  it.each([
    ['has kube-apiserver.yaml with version 1.35.2', { [backup(1)]: ['1.34.9', '3.6.5'] }],
    ['minor version of etcd has changed', { [backup(1)]: ['1.35.2', '3.5.32'] }],
    ['neither version', { manifests: ['1.37.1', '3.6.8'] }],
  ] as const)('refuses: %s', (complaint, folders) => {
    const { status, stderr } = master({ ...upgraded, ...folders }).run('check');
    expect([status, stderr]).toEqual([1, expect.stringContaining(complaint)]);
  });
});
