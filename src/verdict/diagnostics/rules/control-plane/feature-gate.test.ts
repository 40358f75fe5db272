import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './feature-gate.ts';

const withGates = (kubernetesVersion: string, featureGates?: Record<string, boolean>) =>
  topology()
    .cluster(
      featureGates === undefined ? { kubernetesVersion } : { kubernetesVersion, featureGates },
    )
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100');

const local = { ControlPlaneKubeletLocalMode: true };

ruleTester(rule, {
  valid: [
    { name: 'no gates', topology: withGates('1.36.0') },
    { name: 'the first version with the gate', topology: withGates('1.31.0', local) },
    { name: 'the last version with the gate', topology: withGates('1.35.4', local) },
    { name: 'an unknown gate', topology: withGates('1.36.0', { Other: true }) },
  ],
  invalid: [
    {
      name: '1.30',
      topology: withGates('1.30.4', local),
      diagnostics: [
        {
          messageId: 'early',
          severity: 'error',
          targets: ['cluster'],
          data: { version: '1.30.4', gate: 'ControlPlaneKubeletLocalMode', first: 31 },
        },
      ],
      fix: 'safe',
      fixed: ({ cluster }) => expect(cluster).not.toHaveProperty('featureGates'),
    },
    {
      name: 'a gate that was removed earlier',
      topology: withGates('1.34.9', { EtcdLearnerMode: true }),
      diagnostics: [{ messageId: 'gone', data: { gate: 'EtcdLearnerMode', gone: 33 } }],
      fix: 'safe',
    },
    {
      name: '1.36, with another gate',
      topology: withGates('1.36.1', { ...local, Other: true }),
      diagnostics: [{ messageId: 'gone', data: { gone: 36 } }],
      fix: 'safe',
      fixed: ({ cluster }) => expect(cluster.featureGates).toEqual({ Other: true }),
    },
  ],
});
