import { expect, it } from 'vitest';
import { distributionDesign } from '../../testing/designs/distribution-designs.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { hostChecksPath } from './host-checks.ts';

it.each([
  ['1.34.13', false],
  ['1.35.0', true],
])('asks for cgroup v2 only if kubelet %s needs it', (kubernetesVersion, asks) => {
  const design = topology().stacked(1).cluster({ kubernetesVersion }).build();
  const { files } = buildBundle(design, { language: 'en' });
  expect(files.find(({ path }) => path === hostChecksPath)?.content.includes('cgroups=yes')).toBe(
    asks,
  );
});

it.each([
  ['k3s', /modules=present curl=yes ports=.* 10250 .* 6444/],
  ['rke2', /modules=present curl=yes ports=.* 9345/],
  ['k0s', /k0s\/etcd ports='2379 2380 6443 10257 10259 8132 9443'/],
] as const)('checks a master for the needs of %s, not for those of kubeadm', (installer, needs) => {
  const { files } = buildBundle(distributionDesign({ installer }), { language: 'en' });
  const contentOf = (name: string) => files.find(({ path }) => path === name)?.content ?? '';
  expect(/master-1\).*/.exec(contentOf(hostChecksPath))?.[0]).toMatch(needs);
  expect(contentOf(hostChecksPath)).not.toMatch(/kubeadm|downloads\.sh|name=yes/);
  expect(contentOf('README.md')).toContain(`\nsh ${hostChecksPath}\n`);
});
