import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { environments } from '../../design/model/schema/cluster.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { chooseInstaller } from '../../testing/designs/distribution-designs.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { unbuildableOf } from '../../verdict/judge/judge.ts';
import { solveGoal } from './answer.ts';
import { usualGoal } from './goal.ts';

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'finds only designs that %s can build',
  (installer) => {
    const { choices } = solveGoal({ ...usualGoal, installer, nodes: 500 });
    expect(new Set(choices.map(({ design }) => design.cluster.installer))).toEqual(
      new Set([installer]),
    );
    expect(
      choices.flatMap(({ problems }) => problems).filter(({ severity }) => severity === 'error'),
    ).toEqual([]);
  },
);

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'has no warning only because somebody chose %s',
  (installer) => {
    const design = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
    const found = runDiagnostics(indexTopology(chooseInstaller(installer, design)));
    expect(found.filter(({ severity }) => severity !== 'info').map(({ rule }) => rule)).toEqual([]);
  },
);

it('gives k0s on Azure a pod network that works there', () => {
  const { choices } = solveGoal({ ...usualGoal, installer: 'k0s', environment: 'azure' });
  expect(new Set(choices.map(({ design }) => design.cluster.podNetwork))).toEqual(
    new Set(['calico']),
  );
});

it.each(environments)('finds only designs that can be built in %s', (environment) => {
  for (const installer of ['kubeadm', 'kubespray'] as const) {
    const survive = { hosts: 1, zones: 0, hostToo: false };
    const zones = usualGoal.zones.slice(0, 1);
    const { choices } = solveGoal({ ...usualGoal, environment, installer, survive, zones });
    expect(choices[0]?.verdict.likely).toBe('survives');
    expect(choices.flatMap(({ design }) => unbuildableOf(indexTopology(design)))).toEqual([]);
  }
});

it('states the condition of a load balancer that may run in one zone', () => {
  const verdictIn = (environment: 'aws' | 'other'): string =>
    printedVerdict(solveGoal({ ...usualGoal, environment }).choices[0]!.design);
  expect(verdictIn('other')).toContain('if “api” runs in every zone that has a master');
  expect(verdictIn('aws')).not.toContain('if “api”');
});
