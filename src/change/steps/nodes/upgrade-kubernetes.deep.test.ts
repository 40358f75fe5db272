import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';
import type { Topology } from '../../../design/model/topology.ts';

const designAtVersion = (kubernetesVersion: string): Topology => {
  const design = stackedDesign(3);
  design.cluster.kubernetesVersion = kubernetesVersion;
  return design;
};

it('upgrades one minor version at a time, masters before kubelets', () => {
  const { titles, steps, plan } = planWithTexts(
    designAtVersion('1.32.13'),
    designAtVersion('1.34.9'),
  );
  expect(titles.slice(1)).toEqual([
    'Upgrade the masters to Kubernetes 1.33.13',
    'Upgrade the kubelets to 1.33.13',
    'Upgrade the masters to Kubernetes 1.34.9',
    'Upgrade the kubelets to 1.34.9',
    'Install the files of the target design',
  ]);
  const [first] = steps('upgrade-kubernetes');
  expect(first?.run.match(/kubeadm upgrade (?:apply|node)/g)).toEqual([
    'kubeadm upgrade apply',
    'kubeadm upgrade node',
    'kubeadm upgrade node',
  ]);
  expect(first?.warnings).toEqual([
    expect.stringContaining('etcd cannot tolerate the loss of any member'),
  ]);
  expect(plan.steps[1]?.noReturn).toBe(true);
});

it('does not downgrade', () => {
  const { titles, obstacles } = planWithTexts(designAtVersion('1.34.9'), designAtVersion('1.33.1'));
  expect([titles, obstacles]).toEqual([
    [],
    [expect.stringContaining('Kubernetes stays at 1.34.9')],
  ]);
});

it('upgrades while there are the most masters', () => {
  const small = designAtVersion('1.34.9');
  const large = stackedDesign(5);
  large.cluster.kubernetesVersion = '1.34.1';
  const order = planWithTexts(large, small).titles.map((title) => title.split(' ')[0]);
  expect(order.slice(1, 4)).toEqual(['Upgrade', 'Upgrade', 'Remove']);
});

it.each([
  ['1.32.1', '1.33.1', 'containerd 1.7.24 or later'],
  ['1.34.9', '1.35.1', 'containerd 1.7.28 or later'],
  ['1.36.8', '1.37.4', 'containerd 2.3.0 or later'],
  [
    '1.37.4',
    '1.38.0',
    'has no data on which containerd version Kubernetes 1.38.0 needs. Kubernetes 1.37 needs 2.3.0',
  ],
  ['1.41.1', '1.42.1', 'has no data on which containerd version Kubernetes 1.42.1 needs'],
])(
  'says from %s to %s which containerd is needed, before anything is upgraded',
  (from, to, text) => {
    const run = planWithTexts(designAtVersion(from), designAtVersion(to))
      .steps('upgrade-kubernetes')
      .map((step) => step.run);
    const found = run.findLast((each) => each.includes('containerd')) ?? '';
    expect(found).toContain(text);
    expect(found.indexOf('get nodes -o wide')).toBeLessThan(found.indexOf('kubeadm upgrade apply'));
    expect(found).toContain('kubeadm upgrade apply');
  },
);

it('is silent about containerd between patches', () => {
  const [step] = planWithTexts(designAtVersion('1.37.1'), designAtVersion('1.37.4')).steps(
    'upgrade-kubernetes',
  );
  expect(step?.run).not.toContain('containerd');
});

it('asks the present nodes in step 1 for each version, with the source and proxy of the target', () => {
  const to = stackedDesign(5);
  const packageSource = 'https://mirror.example.com/k8s';
  const httpProxy = 'http://proxy.example.com:3128';
  Object.assign(to.cluster, { kubernetesVersion: '1.34.9', packageSource, httpProxy });
  const [first] = planWithTexts(designAtVersion('1.32.13'), to).steps('prepare');
  const asked = first?.check.matchAll(
    /--input (\S+) .*proxy\.example.* sh -s check (\S+) ([^']+)/g,
  );
  expect(Array.from(asked ?? [], (found) => found.slice(1))).toEqual(
    ['1.33.13', '1.34.9'].map((release) => [
      'master-1,master-2,master-3',
      release,
      `${packageSource}/core:/stable:`,
    ]),
  );
});
