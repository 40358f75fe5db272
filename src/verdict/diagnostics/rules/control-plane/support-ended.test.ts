import { expect, it } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { newKubernetesVersion } from '../../../../design/model/releases/newest.ts';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { supportEnd } from '../../../../design/model/releases/kubernetes.ts';
import { parseRelease } from '../../../../design/model/releases/release.ts';
import { runDiagnostics } from '../../run.ts';
import { rule } from './support-ended.ts';

const withVersion = (kubernetesVersion: string) =>
  topology().cluster({ kubernetesVersion }).stacked(3).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the version of new designs', topology: withVersion(newKubernetesVersion) },
    { name: 'a future version', topology: withVersion('1.49.1') },
    { name: 'a version that control-plane/api-version reports', topology: withVersion('1.30.14') },
  ],
  invalid: [
    {
      name: 'a version without support',
      topology: withVersion('1.34.9'),
      diagnostics: [
        {
          messageId: 'ended',
          severity: 'warning',
          targets: ['cluster'],
          data: { version: '1.34.9', day: '2026-10-27' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.kubernetesVersion).toBe(newKubernetesVersion),
    },
    {
      name: 'a running cluster with a very old version',
      topology: withVersion('1.23.0').with(({ checks }) => {
        checks.running = true;
        checks.runningVersion = '1.23.0';
      }),
      diagnostics: [{ messageId: 'longAgo', data: { version: '1.23.0' } }],
      fix: 'suggestion',
    },
  ],
});

const lastDay = supportEnd(parseRelease(newKubernetesVersion)!);
const laterPatch = newKubernetesVersion.replace(/\d+$/, '99');

it.each([
  [rule.id, '1.34.9', lastDay, true],
  [rule.id, '1.34.9', '2099-01-01', false],
  [rule.id, newKubernetesVersion, '2099-01-01', false],
  [rule.id, laterPatch, '2099-01-01', false],
  ['control-plane/api-version', '1.30.14', '2099-01-01', true],
])('%s has a fix for %s on %s: %s', (id, version, today, fixable) => {
  const found = runDiagnostics(indexTopology(withVersion(version).build()), { today });
  expect(found.find((each) => each.rule === id)).toMatchObject({ fixable });
});
