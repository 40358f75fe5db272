import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './local-mode-off.ts';

const withGate = (kubernetesVersion: string, gate?: boolean, masters = 3) =>
  topology()
    .cluster(
      gate === undefined
        ? { kubernetesVersion }
        : { kubernetesVersion, featureGates: { ControlPlaneKubeletLocalMode: gate, Other: false } },
    )
    .stacked(masters)
    .loadBalancers(2)
    .vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the gate is not set, so the bundle sets it', topology: withGate('1.32.4') },
    { name: 'the gate is on', topology: withGate('1.31.4', true) },
    { name: 'one master', topology: withGate('1.31.4', false, 1) },
    { name: 'a version where it is on by default', topology: withGate('1.33.4', false) },
    { name: 'a version without the gate', topology: withGate('1.30.4', false) },
  ],
  invalid: ['1.31.4', '1.32.10'].map((version) => ({
    name: version,
    topology: withGate(version, false),
    diagnostics: [
      {
        messageId: 'off',
        severity: 'warning' as const,
        targets: ['cluster', 'm1', 'm2', 'm3'],
        data: { gate: 'ControlPlaneKubeletLocalMode' },
      },
    ],
    fix: 'suggestion' as const,
    fixed: ({ cluster }: ReturnType<ReturnType<typeof topology>['build']>) =>
      expect(cluster.featureGates).toEqual({ ControlPlaneKubeletLocalMode: true, Other: false }),
  })),
});
