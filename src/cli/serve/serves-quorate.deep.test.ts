import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { servesQuorate } from './serves-quorate.ts';

const page = readFileSync(new URL('../../../index.html', import.meta.url));

it.each<[string, boolean, RequestListener]>([
  ['the designer', true, (_, response) => response.end(page)],
  ['another page', false, (_, response) => response.end('<title>Notes on Quorate</title>')],
  ['a long answer without an end', false, (_, response) => response.write('x'.repeat(100_000))],
  ['no HTTP', false, ({ socket }) => socket.end('SSH-2.0-OpenSSH\r\n')],
  ['half an answer', false, ({ socket }, response) => response.write('<', () => socket.destroy())],
  ['silence', false, () => undefined],
])('takes %s for Quorate: %s', async (_, expected, answer) => {
  const server = createServer(answer).listen(0, 'localhost');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  await new Promise((resolve) => server.once('listening', resolve));
  const { port } = server.address() as AddressInfo;
  expect(await servesQuorate(`http://localhost:${port}/`)).toBe(expected);
});
