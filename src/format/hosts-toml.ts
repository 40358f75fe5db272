import { shellComments } from './shell.ts';

/**
 * Whether a mirror's URL already contains `/v2/`, so that containerd must not append it
 * (`override_path`).
 */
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
