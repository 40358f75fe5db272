import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';
import { renderMessage } from '../../design/model/message.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import type { Scenario } from '../../verdict/analysis/verdict.ts';
import { buildBundle } from '../bundle.ts';

const designFor = (installer: InstallerId) =>
  withAddressesByName(
    topology().cluster({ installer }).stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
  );

function snapshotAdviceAfter(
  scenario: Scenario,
  installer: InstallerId = 'kubeadm',
): string | undefined {
  return explainScenario(indexTopology(designFor(installer)), scenario)
    .sides.flatMap(({ consequences }) => consequences.map((each) => renderMessage(each, 'en')))
    .find((text) => text.includes('snapshot'));
}

it.each([
  ['kubeadm', 'RUNBOOK.md', '## etcd has lost quorum'],
  ['k3s', 'README.md', '--cluster-reset'],
  ['rke2', 'README.md', '--cluster-reset'],
] as const)('a lost quorum of %s points to steps that %s has', (installer, page, steps) => {
  expect(snapshotAdviceAfter({ failed: ['host-m1', 'host-m2'] }, installer)).toContain(page);
  const { files } = buildBundle(designFor(installer), { language: 'en' });
  expect(files.find(({ path }) => path === page)?.content).toContain(steps);
});

it('needs a backup if no member is left', () => {
  expect(snapshotAdviceAfter({ failed: ['host-m1', 'host-m2', 'host-m3'] })).toContain(
    'keys from your backup',
  );
});

it.each<Scenario>([
  { failed: ['host-m1'] },
  { failed: ['host-lb1', 'host-lb2'] },
  { failed: ['host-m1'], cuts: [['host-m2']] },
])('advises no restore after %j', (scenario) => {
  expect(snapshotAdviceAfter(scenario)).toBeUndefined();
});
