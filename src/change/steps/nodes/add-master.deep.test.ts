import { expect, it } from 'vitest';
import {
  externalDesign,
  planWithTexts,
  stackedDesign,
  withAddressesByName,
} from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

it('joins through a running master, with a local etcd member', () => {
  const [step] = planWithTexts(stackedDesign(1), stackedDesign(3)).steps('add-master');
  expect(step?.run).toContain('join-values.sh | ./on master-2 /etc/kubernetes/kubeadm/join.sh');
  expect(step?.run).toContain('until the new etcd member has caught up');
  expect(step?.undo).toMatch(
    /grep -F "https:\/\/10\.0\.0\.22:2380"[^]*member remove[^]*kubeadm reset -f/,
  );
});

it('includes the load balancer on the same host', () => {
  const design = (masters: number) =>
    withAddressesByName(
      topology().stacked(masters).loadBalancersOnMasters().vip('10.0.0.100').build(),
    );
  const { titles } = planWithTexts(design(3), design(5));
  expect(titles.filter((title) => title.startsWith('Add'))).toEqual([
    'Add master master-4',
    'Add master master-5',
  ]);
});

it('does not mention etcd if it is external', () => {
  const from = externalDesign(3);
  from.components = from.components.filter(({ id }) => id !== 'm3');
  from.hosts = from.hosts.filter(({ id }) => id !== 'host-m3');
  from.links = from.links.filter((link) => link.from !== 'm3' && link.to !== 'm3');
  const [step] = planWithTexts(from, externalDesign(3)).steps('add-master');
  expect(step?.run).not.toContain('etcd member');
  expect(step?.undo).not.toContain('member remove');
});

it('first installs the programs in the version that the cluster runs', () => {
  const design = (masters: number, kubernetesVersion: string) =>
    withAddressesByName(topology().cluster({ kubernetesVersion }).stacked(masters).build());
  const { plan, steps } = planWithTexts(design(1, '1.36.2'), design(3, '1.37.4'));
  for (const { run } of steps('add-master')) {
    const [, version, folder] =
      /version (\S+) of kubelet, .*`(files-\d+)\/tools\/packages\.sh`/.exec(run) ?? [];
    const at = plan.steps.find(({ kind }) => kind === 'add-master');
    expect(version).toBe(at?.topology.cluster.kubernetesVersion);
    const files = plan.files.find((each) => each.folder === folder);
    expect(files?.topology.cluster.kubernetesVersion).toBe(version);
    expect(run.indexOf(`<${folder}/tools/packages.sh`)).toBeLessThan(run.indexOf('install.sh'));
  }
});
