import { expect, it } from 'vitest';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology } from '../../testing/topology-builder.ts';
import { evaluateScenario } from '../analysis/evaluate.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';

const sentenceOf = (design: Topology) => {
  const index = indexTopology(design);
  return printedVerdict(index);
};

const soundDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');

it.each([
  [{ kubernetesVersion: '1.30.0' }, 'kubeadm 1.30.0 is too old for the config files'],
  [{ serviceSubnets: ['10.96.0.0/30'] }, 'the service network 10.96.0.0/30 is too small'],
  [{ serviceSubnets: ['fd00::/64'] }, 'the service network fd00::/64 is too large'],
  [{ serviceSubnets: ['10.96.0.0/16', '10.97.0.0/16'] }, '10.96.0.0/16, 10.97.0.0/16 are all IPv4'],
  [
    { featureGates: { ControlPlaneKubeletLocalMode: true }, kubernetesVersion: '1.36.0' },
    'kubeadm 1.36.0 does not support the feature gate ControlPlaneKubeletLocalMode',
  ],
])('says that kubeadm refuses %o', (cluster, why) => {
  expect(sentenceOf(soundDesign().cluster(cluster).build())).toBe(
    `Installation would fail: ${why}.`,
  );
});

it('names hosts only if kubeadm installs them', () => {
  const named = (at: number, name: string) =>
    soundDesign()
      .with(({ hosts }) => (hosts[at]!.name = name))
      .build();
  expect(sentenceOf(named(1, 'master-1'))).toBe(
    'Installation would fail: two hosts are named master-1.',
  );
  expect(sentenceOf(named(1, 'my_host'))).toMatch(/“my_host” is not a valid host name\.$/);
  expect(sentenceOf(named(3, 'my_host'))).toMatch(
    /^Design error: “my_host” is not a valid host name/,
  );
});

it('does not count it in a running cluster, or if it is waived', () => {
  const design = soundDesign().cluster({ kubernetesVersion: '1.30.0' }).build();
  expect(evaluateScenario(indexTopology(design), { failed: [] })[0]?.api).toBe('available');
  const rule = 'control-plane/api-version';
  design.checks.waivers = [{ rule, severity: 'off', reason: 'We convert the files' }];
  expect(sentenceOf(design)).toMatch(/^Survives/);
});
