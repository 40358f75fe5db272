import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { usualPort } from '../../src/cli/serve/start-designer.ts';
import { commandLine } from './command-line.ts';

const root = path.resolve(import.meta.dirname, '../..');
const { folder, quorate } = commandLine();

/** Runs `start.ts` until it is ready or has ended. `status` is null while it runs. */
async function npmStart(...options: string[]) {
  const start = spawn(process.execPath, [path.join(folder, 'tools/start.ts'), ...options], {
    env: { ...process.env, CI: 'true' },
  });
  onTestFinished(() => void start.kill());
  let printed = '';
  await new Promise((resolve) => {
    start.once('close', resolve);
    for (const stream of [start.stdout, start.stderr]) {
      stream.on('data', (chunk) => {
        printed += String(chunk);
        if (printed.includes('Ctrl+C')) resolve(undefined);
      });
    }
  });
  return { printed, status: start.exitCode };
}

describe('npm start', () => {
  beforeEach(() => {
    // `start.ts` runs in a copy, so that it never rebuilds the `dist` that other tests read.
    if (existsSync(path.join(folder, 'dist'))) return;
    for (const name of ['tools', 'package.json']) {
      cpSync(path.join(root, name), path.join(folder, name), { recursive: true });
    }
    symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
    mkdirSync(path.join(folder, 'dist'));
    writeFileSync(path.join(folder, 'dist/index.html'), '');
  });

  it('says where the designs are if it takes another port', async () => {
    // After an error, another program holds the port, which serves the test as well.
    const holder = createServer().listen(usualPort, 'localhost');
    onTestFinished(() => void holder.close());
    await new Promise((resolve) => holder.once('listening', resolve).once('error', resolve));
    const { printed } = await npmStart();
    expect(printed).toContain(`Designs that you saved at http://localhost:${usualPort}/`);
  });

  it('takes the port of --port, and no other', async () => {
    const holder = createServer().listen(0, 'localhost');
    onTestFinished(() => void holder.close());
    await once(holder, 'listening');
    const port = String((holder.address() as AddressInfo).port);
    expect(await npmStart('--port', port)).toEqual({
      printed: expect.stringContaining(`Port ${port} is already in use`),
      status: 2,
    });
    await once(holder.close(), 'close');
    expect(await npmStart('--port', port)).toEqual({
      printed: `Quorate is ready: http://localhost:${port}/\nPress Ctrl+C to stop.\n`,
      status: null,
    });
  });

  it.each(['--port=65536', '8080'])('answers %s with an example', async (option) => {
    expect(await npmStart(option)).toEqual({
      printed: expect.stringContaining('npm start -- --port 8080'),
      status: 2,
    });
  });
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
    err: expect.stringContaining(
      `Port ${usualPort} is in use by a process that does not appear to be`,
    ),
  });
});
