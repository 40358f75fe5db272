import { expect, it } from 'vitest';
import { distributionTag, installerVersionGap } from './installers.ts';

it.each([
  ['k3s', 'v1.36.3+k3s1'],
  ['rke2', 'v1.36.3+rke2r1'],
  ['k0s', 'v1.36.3+k0s.2'],
] as const)('a stored design for %s keeps the build %s', (installer, tag) => {
  expect(distributionTag(installer, '1.36.3')).toBe(tag);
  expect(installerVersionGap(installer, '1.36.3')).toBeUndefined();
});

it.each(['k3s', 'rke2', 'talos'] as const)('knows that %s has Kubernetes 1.37.4', (installer) => {
  expect(installerVersionGap(installer, '1.37.4')).toBeUndefined();
});
