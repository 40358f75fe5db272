import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { lookup } from 'mrmime';

/** A built page on this computer. Its files are compressed once, and kept by the browser. */
export async function serveBuiltPage(
  folder: string,
): Promise<{ readonly address: string; close: () => void }> {
  const files = new Map<string, Buffer>();
  const server = createServer(({ url = '/' }, response) => {
    const { pathname } = new URL(url, 'http://localhost');
    const file = path.join(folder, pathname.endsWith('/') ? 'index.html' : pathname);
    try {
      const content = files.get(file) ?? gzipSync(readFileSync(file));
      files.set(file, content);
      response.writeHead(200, {
        'content-type': lookup(file) ?? 'application/octet-stream',
        'content-encoding': 'gzip',
        'cache-control': pathname.includes('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
      });
      response.end(content);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return { address: `http://127.0.0.1:${address.port}/`, close: () => server.close() };
}
