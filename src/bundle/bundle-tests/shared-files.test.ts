import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

it('gives each worker its own name, address and version, although workers share their text', () => {
  const design = withAddressesByName(
    topology().stacked(3).kubeVip('10.0.0.100').workers(3).build(),
  );
  design.cluster.kubernetesVersion = '1.34.9';
  design.cluster.imageRegistry = 'registry.example.com/k8s';
  const workers = design.components.filter((each) => each.kind === 'worker');
  Object.assign(workers[1] ?? {}, { version: '1.33.13' });
  const { files } = buildBundle(design, { language: 'en' });
  const seen = workers.map((worker) => {
    const { name = '', addresses = [] } = design.hosts.find(({ id }) => id === worker.host) ?? {};
    const text = (file: string): string =>
      files.find(({ path }) => path === `hosts/${name}/${file}`)?.content ?? '';
    expect(text('install.sh')).toContain(`\nhost=${name}\naddress=${addresses[0]}\n`);
    expect(parse(text('etc/kubernetes/kubeadm/join-worker.yaml')).nodeRegistration).toMatchObject({
      name,
      kubeletExtraArgs: [{ value: addresses[0] }],
    });
    return [text('install.sh'), text('etc/containerd/config.toml')]
      .map((each) => /pause:([\d.]+)/.exec(each)?.[1])
      .join();
  });
  expect(seen).toEqual(['3.10.1,3.10.1', '3.10,3.10', '3.10.1,3.10.1']);
});
