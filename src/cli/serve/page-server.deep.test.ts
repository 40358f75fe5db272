import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runCommandLine } from '../run.ts';
import { serveStaticFolder } from './page-server.ts';

const parent = mkdtempSync(join(tmpdir(), 'quorate-serve-'));
const folder = join(parent, 'dist');
let server: Server;
let port = 0;

beforeAll(async () => {
  mkdirSync(join(folder, 'assets'), { recursive: true });
  mkdirSync(join(folder, 'manual'));
  writeFileSync(join(folder, 'manual/index.html'), '');
  writeFileSync(join(folder, 'manual/a.webp'), '');
  writeFileSync(join(parent, 'secret.txt'), 'secret');
  writeFileSync(join(folder, 'index.html'), '<title>Quorate</title>');
  writeFileSync(join(folder, 'service-worker.js'), '');
  writeFileSync(join(folder, 'assets/a.js'), 'export {};');
  server = await serveStaticFolder(folder, 0);
  ({ port } = server.address() as AddressInfo);
});

afterAll(() => {
  server.closeAllConnections();
  server.close();
  rmSync(parent, { recursive: true });
});

it.each([
  ['', 200, 'text/html;charset=utf-8'],
  ['assets/a.js?v=1', 200, 'text/javascript'],
  ['manual/', 200, 'text/html;charset=utf-8'],
  ['manual/a.webp', 200, 'image/webp'],
  ['assets/', 404, null],
  ['assets', 404, null],
  ['missing.js', 404, null],
  ['..%2fsecret.txt', 404, null],
  ['%', 404, null],
  ['service-worker.js', 404, null],
])('answers a request for /%s with %i', async (path, status, type) => {
  const response = await fetch(`http://localhost:${port}/${path}`);
  expect([response.status, response.headers.get('content-type')]).toEqual([status, type]);
});

it.each([
  [['--port', '99999'], /^quorate: --port 99999: use a number/],
  [['a.json'], /^quorate: serve does not take a file\. Remove a\.json/],
])('refuses %j', async (args, message) => {
  let told = '';
  const status = await runCommandLine(['serve', ...args], {
    readStandardInput: async () => new Uint8Array(),
    print: () => undefined,
    log: (text) => {
      told += text;
    },
  });
  expect([status, told]).toEqual([2, expect.stringMatching(message)]);
});
