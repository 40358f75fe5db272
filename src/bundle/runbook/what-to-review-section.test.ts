import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

it.each([
  ['stacked etcd', topology().stacked(3).loadBalancers(2).vip('10.0.0.100').workers(1)],
  [
    'external etcd',
    topology().cluster({ companyCa: true }).controlPlanes(2).externalEtcd(3).kubeVip('10.0.0.100'),
  ],
  ['a cloud', topology().cluster({ environment: 'aws' }).zones(3).stacked(3).cloudLoadBalancer()],
])('names each step of setup.sh that has a destroying command: %s', (_, design) => {
  const { files } = buildBundle(design.build(), { language: 'en' });
  const textOf = (name: string): string => files.find(({ path }) => path === name)?.content ?? '';
  const destroying = Array.from(textOf('setup.sh').matchAll(/^step_(\d+)\(\) \{\n[^]*?^\}$/gm))
    .filter(([body]) => /kubeadm reset|rm -r|terraform .*destroy/.test(body))
    .map(([, number]) => `--undo ${number}`);
  expect(new Set(textOf('README.md').match(/--undo \d+/g))).toEqual(new Set(destroying));
  expect(destroying.length).toBeGreaterThan(2);
  expect(textOf('README.md').match(/^- `hosts\/.*\/init\.yaml`$/gm)).toHaveLength(1);
});
