import { describe, expect, it } from 'vitest';
import {
  externalDesign,
  planWithTexts,
  stackedDesign,
  withAddressesByName,
} from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { newestEtcdPatch } from '../../design/model/releases/etcd.ts';
import type { Cluster, EtcdCluster, Topology } from '../../design/model/topology.ts';

const stackedWith = (cluster: Partial<Cluster>, etcd: Partial<EtcdCluster> = {}): Topology =>
  withSettings(stackedDesign(3), cluster, etcd);
const externalWith = (version: string, cluster: Partial<Cluster> = {}): Topology =>
  withSettings(externalDesign(3), cluster, { version });

function withSettings(design: Topology, cluster: Partial<Cluster>, etcd: Partial<EtcdCluster>) {
  const [first] = design.etcdClusters;
  return {
    ...design,
    cluster: { ...design.cluster, ...cluster },
    etcdClusters: first === undefined ? [] : [{ ...first, ...etcd }],
  };
}

describe('an upgrade with etcd on the masters', () => {
  it('first passes the newest patch, whose etcd can be upgraded to the next line', () => {
    // The plan ignores these etcd versions, because kubeadm chooses the version of stacked etcd.
    const from = stackedWith({ kubernetesVersion: '1.33.1' }, { version: '3.5.21' });
    const to = stackedWith({ kubernetesVersion: '1.34.1' }, { version: '3.6.4' });
    const { titles, steps } = planWithTexts(from, to);
    expect(titles.slice(1)).toEqual([
      'Upgrade the masters to Kubernetes 1.33.13',
      'Upgrade the masters to Kubernetes 1.34.1',
      'Upgrade the kubelets to 1.34.1',
      'Install the files of the target design',
    ]);
    const [, second] = steps('upgrade-kubernetes');
    expect(second?.warnings).toContainEqual(
      expect.stringContaining('kubeadm upgrades etcd from 3.5.24 to 3.6.4'),
    );
  });

  it.each(['1.38.0', '1.73.4'])('warns before %s, which Quorate does not know', (version) => {
    const from = stackedWith({ kubernetesVersion: '1.37.4' });
    const { steps } = planWithTexts(from, stackedWith({ kubernetesVersion: version }));
    const warnings = steps('upgrade-kubernetes').flatMap((step) => step.warnings);
    expect(warnings).toContainEqual(
      expect.stringContaining('only for Kubernetes versions up to 1.37.'),
    );
  });

  it('needs the patch number of its target, which kubeadm’s settings must match', () => {
    const from = stackedWith({ kubernetesVersion: '1.35.12' });
    const { titles, obstacles } = planWithTexts(from, stackedWith({ kubernetesVersion: '1.36' }));
    expect([titles, obstacles]).toEqual([[], [expect.stringContaining('without a patch version')]]);
  });

  it('checks for cgroup v2 before the first version whose kubelet needs it', () => {
    const from = stackedWith({ kubernetesVersion: '1.34.13' });
    const { steps } = planWithTexts(from, stackedWith({ kubernetesVersion: '1.36.8' }));
    const checks = steps('upgrade-kubernetes').map(({ run }) => run.includes('cgroup.controllers'));
    expect(checks).toEqual([true, false, false, false]);
    expect(steps('upgrade-kubernetes').at(-2)?.run).toContain('containerd 2.2.0 or later');
  });

  it('writes kubeadm’s settings anew, which then lack the gates that it no longer has', () => {
    const from = stackedWith({ kubernetesVersion: '1.35.12' });
    const { steps } = planWithTexts(from, stackedWith({ kubernetesVersion: '1.36.8' }));
    expect(steps('install-files').at(-1)?.run).toContain('upload-config kubeadm');
  });
});

describe('an upgrade with external etcd', () => {
  it('passes a patch that the next line needs, and gives etcd its new flags', () => {
    const { titles } = planWithTexts(externalWith('3.5.21'), externalWith('3.7.1'));
    expect(titles.slice(1)).toEqual([
      `Upgrade etcd to ${newestEtcdPatch(5)}`,
      `Upgrade etcd to ${newestEtcdPatch(6)}`,
      'Upgrade etcd to 3.7.1',
      'Install the files of the target design',
      'Restart etcd with its new settings',
    ]);
    const [, first] = planWithTexts(externalWith('3.6.8'), externalWith('3.7.1')).titles;
    expect(first).toBe(`Upgrade etcd to ${newestEtcdPatch(6)}`);
  });

  it('does not touch the masters for it', () => {
    const from = externalWith('3.6.14', { kubernetesVersion: '1.33.1' });
    const { titles } = planWithTexts(from, externalWith('3.6.14', { kubernetesVersion: '1.34.1' }));
    expect(titles[1]).toBe('Upgrade the masters to Kubernetes 1.34.1');
  });
});

describe('an upgrade that a rule forbids', () => {
  const flags = [{ name: 'experimental-max-learners', value: '2' }];
  const gates = { ControlPlaneKubeletLocalMode: true };
  it.each([
    [
      'an external etcd that kubeadm rejects',
      externalWith('3.5.21', { kubernetesVersion: '1.34.1' }),
      externalWith('3.5.21', { kubernetesVersion: '1.35.1' }),
      'requires etcd 3.5.24',
    ],
    [
      'a flag that the new etcd no longer has',
      stackedWith({ kubernetesVersion: '1.36.8' }, { options: flags }),
      stackedWith({ kubernetesVersion: '1.37.1' }, { options: flags }),
      'experimental-max-learners',
    ],
    [
      'a feature gate that the new kubeadm no longer has',
      stackedWith({ kubernetesVersion: '1.35.12', featureGates: gates }),
      stackedWith({ kubernetesVersion: '1.36.8', featureGates: gates }),
      'ControlPlaneKubeletLocalMode',
    ],
  ])('is not planned: %s', (_, from, to, reason) => {
    const { titles, obstacles } = planWithTexts(from, to);
    expect(titles).toEqual([]);
    expect(obstacles).toEqual([expect.stringContaining(reason)]);
    expect(obstacles[0]).toContain('Kubernetes stays');
  });
});

describe('a node with its own version', () => {
  const design = (kubernetesVersion: string, name: string, version?: string): Topology => {
    const base = withAddressesByName(
      topology().stacked(3).workers(2).kubeVip('10.0.0.100').build(),
    );
    const components = base.components.map((each) =>
      version && each.host === name && (each.kind === 'worker' || each.kind === 'control-plane')
        ? { ...each, version }
        : each,
    );
    return withSettings({ ...base, components }, { kubernetesVersion }, {});
  };
  const upgraded = (from: Topology, to: Topology) =>
    planWithTexts(from, to)
      .plan.steps.filter(({ kind }) => kind === 'upgrade-kubernetes')
      .map(({ hosts }) => hosts.join());

  it.each(['host-m1', 'host-w1'])('upgrades %s alone, and only if its version rises', (name) => {
    const versions = [undefined, '1.37.4', 'v1.37.4', '1.36.4'];
    for (const old of versions)
      for (const wanted of versions) {
        const [from, to] = [design('1.37.4', name, old), design('1.37.4', name, wanted)];
        const change = Number(old === '1.36.4') - Number(wanted === '1.36.4');
        const steps = name === 'host-m1' ? [name, name] : [name];
        expect(upgraded(from, to)).toEqual(change > 0 ? steps : []);
        const { plan } = planWithTexts(from, to);
        expect(change === 0 ? plan.steps : []).toEqual([]);
        expect(JSON.stringify(plan.notes).includes('never downgrades a node')).toBe(change < 0);
      }
  });

  it.each([
    ['1.36.4', undefined, null],
    ['1.34.9', undefined, null],
    ['1.36.4', '1.36.4', ['does not upgrade']],
    ['1.33.4', undefined, ['does not support']],
    ['1.33.4', '1.33.4', ['does not support', 'does not upgrade']],
  ])('says if a worker from %s to %s stays behind the masters', (old, wanted, notes) => {
    const { plan } = planWithTexts(
      design('1.36.4', 'host-w1', old),
      design('1.37.4', 'host-w1', wanted),
    );
    expect(JSON.stringify(plan.notes).match(/does not (?:upgrade|support)/g)).toEqual(notes);
  });

  it.each([
    ['1.37.1', 'host-w2'],
    [undefined, 'host-w1,host-w2'],
  ])('follows the cluster at most once (%s)', (wanted, workers) => {
    const masters = 'host-m1,host-m2,host-m3';
    expect(
      upgraded(design('1.37.1', 'host-w1', '1.37.1'), design('1.37.4', 'host-w1', wanted)),
    ).toEqual([masters, `${masters},${workers}`]);
  });
});
