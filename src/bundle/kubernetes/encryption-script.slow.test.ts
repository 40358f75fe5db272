import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { encryptionFile } from '../../design/site/api-server-settings.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const actions = ['prepare', 'encrypt', 'add-key', 'use-new-key', 'remove-old-keys', 'decrypt'];

function masterWithScript() {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-keys-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const design = topology().stacked(1).cluster({ encryptSecrets: true }).build();
  const { files } = buildBundle(design, { language: 'en' });
  const script = files.find((each) => each.path.endsWith('/encryption.sh'))?.content ?? '';
  const file = path.join(folder, 'encryption.yaml');
  const run = (action: string) =>
    spawnSync('sh', ['-c', script.replaceAll(encryptionFile, file), 'encryption.sh', action], {
      encoding: 'utf8',
      timeout: 120_000,
    });
  return { file, run };
}

it('accepts the file that any of its actions has left', () => {
  const { run } = masterWithScript();
  expect([...actions, ...actions].map((action) => run(action).stderr).join('')).toBe('');
});

it.each([
  ['another resource', '[secrets]', '[secrets, configmaps]'],
  ['another provider', 'secretbox', 'aescbc'],
  ['a key of another name', '      - identity', '            - { name: old, secret: a2V5 }\n$&'],
  ['no way back to plain text', '      - identity: {}\n', ''],
  ['a comment', 'resources:', '# Approved in March\n$&'],
])('leaves a file with %s untouched', (_, old, edit) => {
  const { file, run } = masterWithScript();
  run('encrypt');
  const edited = readFileSync(file, 'utf8').replace(old, edit);
  writeFileSync(file, edited);
  for (const action of actions) {
    expect(run(action)).toMatchObject({ status: 1, stderr: expect.stringContaining('nothing') });
    expect(readFileSync(file, 'utf8')).toBe(edited);
  }
});
