import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  lstatSync,
  writeFileSync,
} from 'node:fs';
import { request, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { fileHeaders, fileRequestPath, goneTag } from '../../design/working-copy/file-protocol.ts';
import { serveStaticFolder } from './page-server.ts';
import { serveFile, type ServedFile } from './served-file.ts';

let folder: string;
let file: string;
let served: ServedFile;
let server: Server;

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-served-'));
  file = path.join(folder, '设计 1.json');
  writeFileSync(file, 'one');
  served = await serveFile(file);
  server = await serveStaticFolder(path.join(folder, 'page'), 0, (...exchange) =>
    served.answer(...exchange),
  );
});
afterEach(() => {
  server.close();
  server.closeAllConnections();
  rmSync(folder, { recursive: true });
});

/**
 * Sends a request for the served file. Uses `node:http`, because `fetch` cannot set headers such as
 * `Host`.
 */
async function sendRequest(method: string, more: Record<string, string> = {}, body?: string) {
  const { address, port } = server.address() as AddressInfo;
  const headers = { [fileHeaders.token]: served.link.token, ...more };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const target = { host: address, port, path: fileRequestPath(served.link.id), method, headers };
    request(target, resolve).once('error', reject).end(body);
  });
  const { statusCode: status, headers: told } = response;
  return { status, told, tag: told.etag ?? '', body: await text(response) };
}

it('reads and replaces the file, and says who changed it', async () => {
  chmodSync(file, 0o664);
  const { body, tag, told } = await sendRequest('GET');
  expect([body, decodeURIComponent(String(told[fileHeaders.name]))]).toEqual([
    'one',
    '设计 1.json',
  ]);
  expect((await sendRequest('GET', { 'if-none-match': tag })).status).toBe(304);
  const saved = await sendRequest('PUT', { 'if-match': tag }, 'two');
  expect(await sendRequest('GET', { 'if-none-match': tag })).toMatchObject({
    body: 'two',
    tag: saved.tag,
    told: { [fileHeaders.byPage]: 'true' },
  });
  expect(statSync(file).mode & 0o777).toBe(0o664);
  expect(readdirSync(folder)).toEqual(['设计 1.json']);
  writeFileSync(file, 'three');
  expect((await sendRequest('GET')).told[fileHeaders.byPage]).toBe('false');
});

it('replaces only the text that the page has seen', async () => {
  const { tag } = await sendRequest('GET');
  const texts = ['a', 'b', 'c', 'd'];
  const saves = await Promise.all(
    texts.map((each) => sendRequest('PUT', { 'if-match': tag }, each)),
  );
  expect(saves.map(({ status }) => status).toSorted()).toEqual([204, 412, 412, 412]);
  expect((await sendRequest('PUT', {}, 'blind')).status).toBe(412);
  expect(readFileSync(file, 'utf8')).toBe(texts[saves.findIndex(({ status }) => status === 204)]);
});

it('brings a deleted file back only if the page knows that it is gone', async () => {
  const { tag } = await sendRequest('GET');
  rmSync(file);
  expect(await sendRequest('GET')).toMatchObject({ status: 204, tag: goneTag });
  expect((await sendRequest('PUT', { 'if-match': tag }, 'two')).status).toBe(412);
  expect((await sendRequest('PUT', { 'if-match': goneTag }, 'two')).status).toBe(204);
  expect(readFileSync(file, 'utf8')).toBe('two');
});

it('gives a file the same id in every run and through a link, but a new token', async () => {
  const first = served.link;
  const link = path.join(folder, 'link.json');
  symlinkSync(file, link);
  served = await serveFile(link);
  expect(served.link.id).toBe(first.id);
  expect((await sendRequest('GET', { [fileHeaders.token]: first.token })).status).toBe(403);
  await sendRequest('PUT', { 'if-match': (await sendRequest('GET')).tag }, 'two');
  expect([lstatSync(link).isSymbolicLink(), readFileSync(file, 'utf8')]).toEqual([true, 'two']);
});

it.each([
  { [fileHeaders.token]: '' },
  { [fileHeaders.token]: '0'.repeat(32) },
  { host: 'localhost.example.test' },
  { origin: 'http://example.test' },
  { origin: 'null' },
  { 'sec-fetch-site': 'same-site' },
])('refuses a request with %j', async (headers) => {
  const { tag } = await sendRequest('GET');
  expect(await sendRequest('GET', headers)).toMatchObject({ status: 403, body: '', tag: '' });
  expect((await sendRequest('PUT', { ...headers, 'if-match': tag }, 'two')).status).toBe(403);
  expect(readFileSync(file, 'utf8')).toBe('one');
});
