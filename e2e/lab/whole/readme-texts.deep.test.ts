import { expect, it } from 'vitest';
import { promisedOutput, readmeSteps } from '../../../src/testing/outputs/readme-steps.ts';
import { configFilesOf } from './readme-install.ts';
import { readWholeDesign } from './whole.ts';

const readmeOfDesign = (name: string, page = 'README.md'): string =>
  configFilesOf(readWholeDesign(name)).files.find(({ path }) => path === page)?.content ?? '';

it.each(['tutorial', 'nginx-external-etcd'])(
  'the pages that the lab types for %s',
  async (name) => {
    const pages = [readmeOfDesign(name), readmeOfDesign(name, 'OPERATIONS.md')];
    const withoutVersion = pages.map((page) => page.replace(/^<!--.*\n\n/, '')).join('\n');
    await expect(withoutVersion).toMatchFileSnapshot(`readme-texts/${name}.txt`);
  },
);

it('finds the output that the lab must see', () => {
  expect(readmeSteps(readmeOfDesign('tutorial')).flatMap(promisedOutput)).toEqual([
    'Created symlink',
    'OK: 10.0.0.10 is free.',
    'OK: exactly one host holds 10.0.0.10.',
    '/etc/hosts is up to date',
    'SystemdCgroup = true',
    'containerd',
    'OK: ready for kubeadm init.',
    'CoreDNS runs on:',
  ]);
});
