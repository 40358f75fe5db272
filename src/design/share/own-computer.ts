/**
 * Whether a URL is local (loopback, or not HTTP), so that a link to it would not work for other
 * people.
 */
export function isLocalOnlyUrl(address: string): boolean {
  const host = /^https?:\/\/(\[[^\]]*\]|[^:/?#]*)/i
    .exec(address)?.[1]
    ?.toLowerCase()
    .replace(/\.$/, '');
  if (host === undefined) return true;
  return (
    /^(?:127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\]|localhost)$/.test(host) || host.endsWith('.localhost')
  );
}
