/** Maximum number of hosts in a pattern, because a typing error could mean millions. */
const mostHosts = 5_000;

/**
 * Expands an Ansible host range such as `node[1:3]`, `node[01:10:2].example.com` or `db-[a:c]`. A
 * port after the name is dropped.
 */
export function hostsOfPattern(pattern: string): string[] {
  const [, before = '', first = '', last = '', step = '1', after = ''] =
    /^(.*?)\[(\w+):(\w+)(?::(\d+))?\](.*)$/.exec(pattern) ?? [];
  if (first === '') return [pattern.replace(/^([^:]+):\d+$/, '$1')];
  const isNumber = /^\d+$/.test(first) && /^\d+$/.test(last);
  const from = isNumber ? Number(first) : first.charCodeAt(0);
  const to = isNumber ? Number(last) : last.charCodeAt(0);
  const count = Math.min(Math.floor((to - from) / Math.max(1, Number(step))) + 1, mostHosts);
  return Array.from({ length: Math.max(0, count) }, (_, at) => {
    const value = from + at * Math.max(1, Number(step));
    const text = isNumber ? String(value).padStart(first.length, '0') : String.fromCharCode(value);
    return hostsOfPattern(before + text + after);
  })
    .flat()
    .slice(0, mostHosts);
}
