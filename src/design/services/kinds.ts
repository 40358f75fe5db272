import type { Localized } from '../model/message.ts';
import { serviceKindIds } from '../model/schema/network.ts';

export type ServiceKind = (typeof serviceKindIds)[number];

interface ServiceKindTraits {
  readonly title: Localized;
  /** Words in a name that mean this kind, in lower case. */
  readonly words: readonly string[];
  /** The usual connections, written like `from` and `to` in `network.services`. */
  readonly from?: readonly string[];
  readonly to?: readonly string[];
  /** What stops working while the service is down. */
  readonly impact?: Localized;
}

export const serviceKinds: Readonly<Record<ServiceKind, ServiceKindTraits>> = {
  ingress: {
    title: { en: 'Ingress' },
    words: ['ingress'],
    from: ['users 80 443'],
    to: ['workers 80 443'],
    impact: { en: 'Users cannot reach the applications.' },
  },
  jump: {
    title: { en: 'Jump host' },
    words: ['bastion', 'jump', 'jumphost', 'jumpbox', '堡垒机', '跳板机'],
    from: ['admins 22'],
    to: ['hosts 22', 'api'],
    impact: { en: 'Administrators need another way to log in to the hosts.' },
  },
  monitoring: {
    title: { en: 'Monitoring' },
    words: ['monitoring', 'prometheus', '监控'],
    to: ['hosts 9100'],
    impact: { en: 'No metrics are collected and no alerts are sent.' },
  },
  registry: {
    title: { en: 'Image registry' },
    words: ['registry', 'harbor', 'quay', '镜像仓库'],
    from: ['nodes 443'],
    impact: {
      en: 'Pods that use its images can start only on nodes that have already pulled them.',
    },
  },
  proxy: {
    title: { en: 'HTTP proxy' },
    words: ['http proxy', 'web proxy', 'egress proxy', 'forward proxy', 'squid', 'http 代理'],
    from: ['hosts 3128'],
    impact: { en: 'Hosts cannot download images or packages through this proxy.' },
  },
  identity: {
    title: { en: 'Identity provider' },
    words: ['identity', 'idp', 'oidc', 'sso', 'keycloak', 'dex', 'okta', 'entra id', '身份认证'],
    from: ['masters 443', 'admins 443'],
    impact: { en: 'Users cannot sign in through this provider. Client certificates still work.' },
  },
  backup: {
    title: { en: 'Backup', as: 'service' },
    words: ['backup', 'backups', '备份'],
    from: ['etcd 443'],
    impact: {
      en: 'New backups cannot be stored on this service, and existing ones cannot be restored from it.',
    },
  },
  dns: {
    title: { en: 'DNS' },
    words: ['dns'],
    from: ['hosts udp/53 tcp/53'],
    impact: { en: 'Hosts cannot resolve names through this DNS service.' },
  },
  time: {
    title: { en: 'NTP' },
    words: ['ntp', 'chrony', 'time server', '时间同步'],
    from: ['hosts udp/123'],
    impact: { en: 'The hosts’ clocks slowly drift apart.' },
  },
  other: { title: { en: 'Service', as: 'around the cluster' }, words: [] },
};

/** Words that describe a service without changing what it is, as in `internal DNS server`. */
const fillers = /\b(?:apps?|container|host|image|internal|provider|servers?|target|box)\b/g;

/** `Harbor-Registry 2` becomes `harbor registry`. */
const wordsIn = (name: string): string => (name.toLowerCase().match(/\p{L}+/gu) ?? []).join(' ');

/** The kind that a name such as `Harbor registry` means. `other` if it means none, or several. */
export function serviceKindOf(name: string): ServiceKind {
  const text = ` ${wordsIn(name)} `;
  // Chinese has no spaces between words.
  const has = (word: string): boolean => text.includes(/^[a-z ]+$/.test(word) ? ` ${word} ` : word);
  const [kind = 'other', another] = serviceKindIds.filter((id) => serviceKinds[id].words.some(has));
  return another ? 'other' : kind;
}

/** Whether `text` names a kind of service and nothing else: `jump host`, but not `backup master`. */
export function isServiceWord(text: string): boolean {
  const { words } = serviceKinds[serviceKindOf(text)];
  const rest = words.reduce((left, word) => left.replace(` ${word} `, ' '), ` ${wordsIn(text)} `);
  return words.length > 0 && rest.replace(fillers, '').trim() === '';
}
