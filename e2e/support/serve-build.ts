import type { AddressInfo } from 'node:net';
import { allowCaching, serveBuildBelow } from './static-server.ts';

/** Serves the build during all browser tests, as their `baseURL`. Returns the teardown. */
export default async function serveBuild(): Promise<() => void> {
  const server = await serveBuildBelow('/');
  allowCaching(server);
  const { port } = server.address() as AddressInfo;
  process.env['PLAYWRIGHT_TEST_BASE_URL'] = `http://127.0.0.1:${port}/`;
  return () => void server.close();
}
