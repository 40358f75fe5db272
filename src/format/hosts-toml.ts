import { shellComments } from './shell.ts';

/** Writes containerd's `hosts.toml`: the mirrors of one registry, in order. */
export function printHostsToml(heading: string, urls: readonly string[]): string {
  const tables = urls.flatMap((url) => [
    '',
    `[host.${JSON.stringify(url)}]`,
    '  capabilities = ["pull", "resolve"]',
    // Otherwise, containerd adds /v2 at the end.
    ...(url.includes('/v2/') ? ['  override_path = true'] : []),
  ]);
  return `${[...shellComments(heading), ...tables].join('\n')}\n`;
}
