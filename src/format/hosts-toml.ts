import { shellComments } from './shell.ts';

/** Whether containerd must be told not to add /v2 at the end of a mirror. */
export const hasRegistryApiPath = (url: string): boolean => url.includes('/v2/');

/** Writes containerd's `hosts.toml`: the mirrors of one registry, in order. */
export function printHostsToml(heading: string, urls: readonly string[]): string {
  const tables = urls.flatMap((url) => [
    '',
    `[host.${JSON.stringify(url)}]`,
    '  capabilities = ["pull", "resolve"]',
    ...(hasRegistryApiPath(url) ? ['  override_path = true'] : []),
  ]);
  return `${[...shellComments(heading), ...tables].join('\n')}\n`;
}
