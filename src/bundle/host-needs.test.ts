import { expect, it } from 'vitest';
import { topology } from '../testing/topology-builder.ts';
import { buildBundle } from './bundle.ts';
import { hostChecksPath } from './host-checks.ts';

it.each([
  ['1.34.13', false],
  ['1.35.0', true],
])('asks for cgroup v2 only if kubelet %s needs it', (kubernetesVersion, asks) => {
  const design = topology().stacked(1).cluster({ kubernetesVersion }).build();
  const { files } = buildBundle(design, { language: 'en' });
  expect(
    files.find(({ path }) => path === hostChecksPath)?.content.includes('kubelet=cgroup2'),
  ).toBe(asks);
});
