import { readFile, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('starts from “empty”, which new --list has', async () => {
  const { out } = await runCli('edit a.topology.yaml --start empty --put "m1 master+etcd"');
  expect(out).toContain('Fails if m1 is lost');
});

it.each(
  [
    ['k8s.corp.example k8s-vip', 'endpoint: k8s.corp.example'],
    ['k8s-vip k8s.corp.example', 'endpoint: k8s.corp.example'],
    ['k8s-vip\n10.1.0.10 k8s.corp.example', 'endpoint: k8s.corp.example'],
    ['k8s.corp.example # API VIP', 'endpoint: k8s.corp.example'],
    ['k8s-api.acme.com', 'name: k8s-api.acme.com'],
  ].map(([names = '', kept = ''], at) => ({ names, kept, file: `h${at}.yaml` })),
)('keeps $names of /etc/hosts', async ({ names, kept, file }) => {
  const rows = ['lb-1', 'lb-2', 'cp-1', 'cp-2', 'cp-3'].map(
    (name, at) => `10.1.0.2${at} ${name}.corp.example ${name} # hyperv-${at}\n`,
  );
  await writeFile('hosts', `127.0.0.1 localhost\n10.1.0.10 ${names}\n${rows.join('')}`);
  const { out } = await runCli(`edit ${file} --start hosts`);
  const saved = await readFile(file, 'utf8');
  expect(saved).toContain(kept);
  expect(saved).toContain('name: hyperv-4');
  expect(out).toContain('inferred from the hostnames');
});

it.each(
  [
    ['', 'Created typo0.yaml\n'],
    ['--dry-run', ''],
    ['-o copy.yaml', 'Wrote copy.yaml\n'],
  ].map(([option, last], at) => ({ option, last, file: `typo${at}.yaml` })),
)('says that a file did not exist: $option', async ({ option, last, file }) => {
  const { out, err } = await runCli(`edit ${file} --put "w1 worker" --format json ${option}`);
  expect(err).toBe(`${file} did not exist, so this is a new design.\n${last}`);
  expect(JSON.parse(out)).toMatchObject({ created: true });
});

it('tells a new file from an edited one', async () => {
  expect((await runCli('edit b.yaml --start stacked')).out).toMatch(/^Created b.yaml: /);
  const { out, err } = await runCli('edit b.yaml --put "w9 worker" --format json');
  expect([err, JSON.parse(out).created]).toEqual(['Wrote b.yaml\n', false]);
});
