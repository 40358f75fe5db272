/** Whether an address leads every reader to their own computer, so that a link to it is dead. */
export function isOwnComputer(address: string): boolean {
  const host = /^https?:\/\/(\[[^\]]*\]|[^:/?#]*)/i
    .exec(address)?.[1]
    ?.toLowerCase()
    .replace(/\.$/, '');
  if (host === undefined) return true;
  return (
    /^(?:127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\]|localhost)$/.test(host) || host.endsWith('.localhost')
  );
}
