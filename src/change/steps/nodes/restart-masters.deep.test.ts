import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';

it('restarts one master at a time for new flags, and warns about failures', () => {
  const to = stackedDesign(3);
  to.cluster.apiServerOptions = [{ name: 'profiling', value: 'false' }];
  const { titles, steps, plan } = planWithTexts(stackedDesign(3), to);
  expect(titles.slice(1)).toEqual([
    'Install the files of the target design',
    'Restart the control plane with its new settings',
  ]);
  const [step] = steps('restart-masters');
  expect(step?.run.match(/kubeadm upgrade node phase control-plane/g)).toHaveLength(3);
  expect(step?.check).toContain('--profiling=false');
  expect(step?.warnings).toEqual([
    expect.stringContaining('etcd cannot tolerate the loss of any member'),
  ]);
  expect(plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
});

it('takes the API down if there is only one master', () => {
  const to = stackedDesign(1);
  to.etcdClusters[0]!.heartbeatInterval = 200;
  const { plan } = planWithTexts(stackedDesign(1), to);
  expect(plan.steps.map(({ losesApi }) => losesApi)).toEqual([false, false, true]);
});

it('gives masters the kubeadm settings that an import kept, if they differ', () => {
  const withAlgorithm = (encryptionAlgorithm: string): Topology => {
    const design = stackedDesign(3);
    design.cluster.kubeadm = { ClusterConfiguration: { encryptionAlgorithm } };
    return design;
  };
  const { titles, plan, steps } = planWithTexts(
    withAlgorithm('RSA-4096'),
    withAlgorithm('ECDSA-P256'),
  );
  expect(titles).toEqual([
    'Save a snapshot and check the cluster',
    // kubeadm uses `encryptionAlgorithm` only when it creates a key, so no restart follows.
    'Install the files of the target design',
  ]);
  expect(plan.files[0]?.topology.cluster.kubeadm).toEqual({
    ClusterConfiguration: { encryptionAlgorithm: 'ECDSA-P256' },
  });
  expect(steps('prepare')[0]?.run).toContain('design: encryptionAlgorithm: ECDSA-P256. If the');
});

it('turns on the audit log after the policy is on every master', () => {
  const to = stackedDesign(3);
  to.cluster.auditLog = true;
  expect(planWithTexts(stackedDesign(3), to).titles.slice(1)).toEqual([
    'Install the files of the target design',
    'Restart the control plane with its new settings',
  ]);
});

it('pulls images from another registry, also those of an upgrade', () => {
  const to = stackedDesign(3);
  to.cluster.imageRegistry = 'registry.example.com/k8s';
  const { titles, steps } = planWithTexts(stackedDesign(3), to);
  expect(titles.slice(1)).toEqual([
    'Install the files of the target design',
    'Restart the control plane with its new settings',
  ]);
  expect(steps('prepare')[0]?.run).toContain('imageRepository: registry.example.com/k8s. If');
  const newer = structuredClone(to);
  to.cluster.kubernetesVersion = '1.33.13';
  newer.cluster.kubernetesVersion = '1.34.9';
  const upgrade = planWithTexts(to, newer).steps('upgrade-kubernetes')[0]?.run ?? '';
  expect(upgrade).toContain('--kubernetes-version v1.34.9');
  expect(upgrade.indexOf('skopeo copy')).toBeLessThan(upgrade.indexOf('kubeadm upgrade apply'));
});

it('names the kubeadm settings that a restart does not apply', () => {
  const to = stackedDesign(3);
  to.cluster.kubeadm = {
    ClusterConfiguration: { encryptionAlgorithm: 'RSA-4096', dns: { imageTag: 'v1.11.1' } },
    KubeletConfiguration: { maxPods: 200 },
  };
  const notes = planWithTexts(stackedDesign(3), to).plan.notes.map((note) =>
    renderMessage(note, 'en'),
  );
  expect(notes).toEqual([expect.stringContaining('running nodes: dns.imageTag, maxPods. Follow')]);
  expect(planWithTexts(to, to).plan.notes).toEqual([]);
});

it('applies the patches of each host again', () => {
  const patched = (): Topology => {
    const design = stackedDesign(3);
    const directories = ['/etc/kubernetes/patches', '/tmp/$(reboot)'];
    design.hosts.forEach((host, at) => {
      const directory = directories[at];
      if (directory !== undefined) host.kubeadm = { InitConfiguration: { patches: { directory } } };
    });
    return design;
  };
  const to = patched();
  to.cluster.apiServerOptions = [{ name: 'profiling', value: 'false' }];
  const [step] = planWithTexts(patched(), to).steps('restart-masters');
  expect(step?.run.match(/--patches \S+/g)).toEqual(["--patches /etc/kubernetes/patches'"]);
});

it('checks that a dropped flag is gone, unless kubeadm sets that flag itself', () => {
  const dropping = (name: string, value: string) => {
    const from = stackedDesign(3);
    from.cluster.schedulerOptions = [{ name, value }];
    return planWithTexts(from, stackedDesign(3));
  };
  const own = dropping('profiling', 'false');
  expect(own.steps('restart-masters')[0]?.check).toMatch(/! grep -F -e \S*--profiling=false/);
  expect(dropping('leader-elect', 'true').steps('restart-masters')[0]?.check).not.toContain(
    '! grep',
  );
});

it('leaves the copying of images to a person, who may need another machine for it', () => {
  const from = stackedDesign(3);
  from.cluster.kubernetesVersion = '1.33.13';
  const to = structuredClone(from);
  to.cluster = {
    ...to.cluster,
    kubernetesVersion: '1.34.9',
    imageRegistry: 'registry.example.com',
  };
  const items = planWithTexts(from, to).plan.steps.flatMap(({ run }) => run);
  const copying = items.filter((item) => JSON.stringify(item).includes('skopeo copy'));
  expect(copying.map((item) => 'byHand' in item)).toEqual([true, true]);
});
