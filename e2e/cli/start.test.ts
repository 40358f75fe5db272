import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { usualPort } from '../../src/cli/serve/start-designer.ts';
import { commandLine } from './command-line.ts';

const root = path.resolve(import.meta.dirname, '../..');
const { folder, quorate } = commandLine();

it('npm start says where the designs are if it takes another port', async () => {
  // `start.mjs` runs in a copy, so that it never rebuilds the `dist` that other tests read.
  cpSync(path.join(root, 'tools'), path.join(folder, 'tools'), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
  mkdirSync(path.join(folder, 'dist'));
  writeFileSync(path.join(folder, 'dist/index.html'), '');
  // After an error, another program holds the port, which serves the test as well.
  const holder = createServer().listen(usualPort, 'localhost');
  await new Promise((resolve) => holder.once('listening', resolve).once('error', resolve));
  const start = spawn(process.execPath, [path.join(folder, 'tools/start.mjs')], {
    env: { ...process.env, CI: 'true' },
  });
  onTestFinished(() => {
    start.kill();
    holder.close();
  });
  let printed = '';
  for await (const chunk of start.stdout) {
    printed += String(chunk);
    if (printed.includes('Ctrl+C')) break;
  }
  expect(printed).toContain(`Designs that you saved at http://localhost:${usualPort}/`);
});

it('open without a file serves the designer, and a second call shows the same address', async () => {
  vi.stubEnv('CI', 'true');
  const program = path.join(root, 'dist-cli/quorate.js');
  const first = spawn(process.execPath, [program, 'open', '--port', '0', '--format', 'json']);
  onTestFinished(() => {
    first.kill();
    vi.unstubAllEnvs();
  });
  const [printed] = await once(first.stdout, 'data');
  const { url } = JSON.parse(String(printed)) as { url: string };
  const port = ['--port', new URL(url).port];
  expect(await quorate(['open', ...port])).toEqual({
    status: 0,
    out: `Quorate is already running: ${url}\n`,
    err: '',
  });
  expect(await quorate(['serve', ...port])).toMatchObject({
    status: 2,
    err: expect.stringContaining('Quorate is already running'),
  });
});

it('open without a file takes no other port, which would have other designs', async ({ skip }) => {
  const other = createHttpServer((_, response) => response.end('<title>Other</title>'));
  onTestFinished(() => void other.close());
  await once(other.listen(usualPort, 'localhost'), 'listening').catch(() =>
    skip(`port ${usualPort} is in use`),
  );
  expect(await quorate(['open'])).toEqual({
    status: 2,
    out: '',
    err: expect.stringContaining(`Port ${usualPort} is in use by a program that does not answer`),
  });
});
