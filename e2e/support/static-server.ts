import { createServer, type Server } from 'node:http';
import path from 'node:path';
import { lookup } from 'mrmime';
import sirv from 'sirv';

/** The build that is tested. */
export const DIST = path.resolve(import.meta.dirname, '../../dist');

/**
 * A simple file server with the build below `prefix`. It sends the security headers that
 * docs/hosting.md recommends, and forbids caching.
 * @param beside other files next to the build, by path
 * @param build returns the current folder of the build. It changes after a deployment.
 */
export function serveBuildBelow(
  prefix: string,
  beside: Readonly<Record<string, string>> = {},
  build: () => string = () => DIST,
): Promise<Server> {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    const name = pathname.endsWith('/') ? `${pathname}index.html` : pathname;
    if (!name.startsWith(prefix)) return void response.writeHead(404).end();
    for (const [key, value] of Object.entries(headersOf(name))) response.setHeader(key, value);
    const other = beside[name.slice(prefix.length)];
    if (other !== undefined) {
      const type = `${lookup(name) ?? 'text/plain'}; charset=utf-8`;
      return void response.writeHead(200, { 'content-type': type }).end(other);
    }
    request.url = `/${name.slice(prefix.length)}`;
    sirv(build(), { dev: true, extensions: [] })(request, response);
  });
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => resolve(server));
  });
}

/**
 * Lets browsers keep the files in `assets/`, as docs/hosting.md recommends. A reload or a second tab
 * then neither fetches nor compiles them again.
 */
export function allowCaching(server: Server): void {
  server.prependListener('request', ({ url }, response) => {
    if (url?.startsWith('/assets/'))
      response.setHeader('cache-control', 'public, max-age=31536000, immutable');
  });
}

/** The security headers from docs/hosting.md. */
function headersOf(name: string): Record<string, string> {
  const framed = name.endsWith('/embed.html');
  return {
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'content-security-policy': framed ? 'frame-ancestors *' : "frame-ancestors 'none'",
    ...(name.endsWith('/quorate-diagram.js') && { 'access-control-allow-origin': '*' }),
  };
}
