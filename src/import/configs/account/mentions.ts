import { canonicalIp, isUnicastHostAddress } from '../../../design/model/network/ip.ts';
import { type WordRole, roleWordPattern } from '../../../design/model/wording/role-words.ts';

/**
 * The purpose of an address, guessed from the words around it. `other` means outside the cluster.
 */
export type AddressUse = 'other' | 'vip' | 'load-balancer' | 'etcd' | 'control-plane' | 'worker';

export interface AddressMention {
  readonly address: string;
  readonly line: number;
  readonly use: AddressUse | undefined;
}

/**
 * Keywords for each use. The first match wins, so specific ones come first. They are matched
 * against lower-case words separated by spaces.
 */
const uses: readonly (readonly [AddressUse, RegExp])[] = [
  [
    'other',
    /dns|nameserver|resolv|gateway|netmask|registry|harbor|metal ?lb|ingress|traefik|istio|cidr|subnet|range|image|version|bastion|jump|storage|ceph|gluster|minio(?!n)|mysql|postgres|redis|mongo|database|jenkins|gitlab|grafana|prometheus|monitor|ldap|proxmox|vcenter|vsphere|esxi|https? proxy|cluster ?ip|external ?ip|load ?balancer ?ip|dashboard|chrony|网关|掩码|仓库| (?:ntp|nfs|nas|gw|db|pve|pm|bmc|ipmi|ilo|idrac|dhcp|mask|routes?|router|via|pool|svc|pods?|deploy|smtp|vault|repo|mirror) /,
  ],
  keywordsOfRole('vip', 'vip|virtual ?ip|floating|plane ?endpoint|api ?(?:server )?endpoint'),
  keywordsOfRole('load-balancer', 'load ?balanc|haproxy|keepalived|负载'),
  keywordsOfRole('etcd', 'etcd| 23(?:79|80) '),
  keywordsOfRole('control-plane', 'master|control|api ?server| 6443 |控制'),
  keywordsOfRole('worker', 'worker|node'),
];

/** @param hints ports, and what also counts inside a longer word, such as `masterip` */
function keywordsOfRole(role: WordRole, hints: string) {
  return [role, new RegExp(`${roleWordPattern(role, 'name').source}|${hints}`)] as const;
}

/** The use that the words of `text` suggest. */
export function guessAddressUse(text: string): AddressUse | undefined {
  const words = text
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/k3s|rke2|6443|23(?:79|80)|[a-z]+|\p{Script=Han}+|./gu, (word) =>
      word.length > 1 ? `${word} ` : '',
    );
  return uses.find(([, pattern]) => pattern.test(` ${words}`))?.[0];
}

const ipv4 = /(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}(?![\w]|\.\d|\/\d{1,2}[ ,"']{0,3}[-–]\d| ?[-–] ?\d)/;
const ipv6 = /(?<![\w:])[\da-f]{4}(?::[\da-f]{0,4}){2,7}(?![\w:])/;
const anyAddress = new RegExp(`${ipv4.source}|${ipv6.source}`, 'gi');

/**
 * Addresses that belong to no host: loopback, link-local, public resolvers, netmasks, and the first
 * and last address of a network.
 */
const ofNoHost = /^(?:127\.|255\.|169\.254\.|fe80|1\.1\.1\.1$|8\.8\.)|(?:\.0|\.255|::)$/;

/** Lines are truncated to this length, because a line of generated data can be megabytes long. */
const longestLine = 2_000;

/** Splits a text into lines. Comment lines become empty, so that line numbers are kept. */
export function linesWithBlankComments(text: string): string[] {
  return text
    .split('\n')
    .map((line) => (/^\s{0,200}(?:[#;!]|\/\/)/.test(line) ? '' : line.slice(0, longestLine)));
}

/**
 * Finds the host addresses in `lines`. The use of each is guessed from its key, its line or the
 * enclosing keys and sections.
 */
export function addressesIn(lines: readonly string[]): AddressMention[] {
  const found: AddressMention[] = [];
  /** The open sections and keys, the innermost last. */
  let heads: { readonly depth: number; readonly text: string }[] = [];
  for (const [at, line] of lines.entries()) {
    const depth = line.search(/[^\s-]/);
    if (depth < 0) continue;
    const isSection = /^\[[\w:.-]+\]/.test(line.trimStart());
    heads = isSection ? [] : heads.filter((head) => head.depth < depth);
    let end = 0;
    let before: AddressUse | undefined;
    for (const { 0: text, index } of line.matchAll(anyAddress)) {
      const key = line.slice(end, index);
      const isFirst = end === 0;
      end = index + text.length;
      const address = canonicalIp(text);
      if (address === undefined || ofNoHost.test(address) || !isUnicastHostAddress(address))
        continue;
      const above = heads
        .map((head) => guessAddressUse(head.text))
        .filter((use) => use !== undefined);
      // A later address in a line without its own key inherits the use of the previous one. It is
      // the next entry of a list, or another address of the same host.
      const own = isFirst
        ? (guessAddressUse(key) ?? guessAddressUse(line))
        : /[a-z]{2}/i.test(key.replace(/https?/, ''))
          ? guessAddressUse(key)
          : before;
      before =
        above.includes('other') && own !== 'vip'
          ? 'other'
          : (own ?? (isFirst ? above.at(-1) : undefined));
      found.push({ address, line: at + 1, use: before });
    }
    if (isSection) heads = [{ depth: -1, text: line }];
    else if (/[:{([]$/.test(line.trimEnd())) heads.push({ depth, text: line });
  }
  return found;
}

/** Whether the name of a file says that it is about another program, such as an ingress. */
export function isOfOtherProgram(file: string): boolean {
  return guessAddressUse(file.replace(/deploy|repo|version|image/gi, '')) === 'other';
}

/** Words such as `k8s-master03`, without their domain, each with the first line that has it. */
export function numberedNamesIn(lines: readonly string[]): ReadonlyMap<string, number> {
  const names = new Map<string, number>();
  for (const [at, line] of lines.entries()) {
    // The match includes a following `$`, `{` or similar, so that `node0${i}` is not read as
    // `node0`.
    for (const [word] of line.toLowerCase().matchAll(/[\w.-]+[#$%{[]?/g)) {
      const [name = ''] = word.split('.');
      if (/\d$/.test(name) && !names.has(name)) names.set(name, at + 1);
    }
  }
  return names;
}

/**
 * Finds settings such as `api_lb_port = 8443`. Only ports that end in 443 count, which excludes
 * health check ports.
 */
export function apiPortsIn(lines: readonly string[]): { port: number; line: number }[] {
  return lines.flatMap((line, at) => {
    const [, key = '', port] =
      /^[\s-]{0,40}(?:export )?([\w.-]{1,60}port)["']? {0,20}[:=] {0,20}["']?(\d{0,2}443)\b/i.exec(
        line,
      ) ?? [];
    const use = guessAddressUse(key) ?? (/api/i.test(key) ? 'vip' : 'other');
    return port === undefined || !['vip', 'load-balancer', 'control-plane'].includes(use)
      ? []
      : [{ port: Number(port), line: at + 1 }];
  });
}
