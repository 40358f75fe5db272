import fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { addressed } from '../testing/planned.ts';
import { topology } from '../testing/topology-builder.ts';
import { buildBundle } from './bundle.ts';
import { zipBundle } from './zip.ts';

it('gives each worker its own name, address and version, although workers share their text', () => {
  const design = addressed(topology().stacked(3).kubeVip('10.0.0.100').workers(3).build());
  design.cluster.kubernetesVersion = '1.34.9';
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
    return text('install.sh').includes('1.33');
  });
  expect(seen).toEqual([false, true, false]);
});

it('unpacks files of one name as they were, whatever lines they share', () => {
  const line = fc.constantFrom('', 'a', '\n', 'host=主机\n', '😀', '😁\n', `${'x'.repeat(600)}\n`);
  const text = fc.array(line, { maxLength: 5 }).map((lines) => lines.join(''));
  fc.assert(
    fc.property(fc.array(text, { minLength: 2, maxLength: 6 }), text, (starts, end) => {
      const files = starts.map((start, at) => ({
        path: `hosts/h${at}/install.sh`,
        content: start + end,
        mode: 0o755,
        syntax: 'shell' as const,
      }));
      const unpacked = Object.values(unzipSync(zipBundle({ files })));
      expect(unpacked.map((bytes) => strFromU8(bytes))).toEqual(
        files.map(({ content }) => content),
      );
    }),
  );
});
