import {
  markdownCode,
  markdownDocument,
  markdownFence,
  markdownHeading,
  markdownList,
  markdownTable,
  markdownText,
  type MarkdownCell,
} from '../../format/markdown.ts';
import { command } from '../../format/shell.ts';
import { backendsOf } from '../../design/graph/topology-index.ts';
import { canonicalIp, parseCidr } from '../../design/model/ip.ts';
import {
  inLanguage,
  localizedTexts,
  message,
  renderMessage,
  type Localized,
  type MessageData,
} from '../../design/model/message.ts';
import { reachesItself } from '../../design/model/self-access.ts';
import { haproxyTimers } from '../../design/model/timers.ts';
import type { ExternalLoadBalancer } from '../../design/model/topology.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { urlHost } from '../../design/site/site.ts';
import type { ExportContext, Exporter, Note } from '../exporter.ts';

export const networkTeamPage = 'network-team.md';

/** Hours. The kubelet’s streams can be idle for that long. */
const idleHours = 4;

/** `network-team.md`: what the team that runs an external load balancer has to configure. */
export const networkTeamExporter: Exporter = {
  id: 'network-team',
  title: { en: 'External load balancer' },
  export: (context) => {
    const balancers = context.index.topology.endpoints.filter(
      (each) => each.kind === 'external-lb',
    );
    if (balancers.length === 0) return { files: [], notes: [] };
    const content = markdownDocument([
      `<!-- ${context.header} -->`,
      ...balancers.flatMap((balancer) => new Page(context, balancer).print()),
    ]);
    return {
      files: [{ path: networkTeamPage, content, mode: 0o644, syntax: 'markdown' }],
      notes: balancers.flatMap((balancer) => notesOn(balancer)),
    };
  },
};

function notesOn({ name, address, sourceAddresses }: ExternalLoadBalancer): Note[] {
  const about = (text: Localized): Note => ({
    ...message(text, { endpoint: name }),
    path: networkTeamPage,
  });
  return [
    ...(address.trim() === '' ? [about(texts.noAddress)] : []),
    ...(networksOf(sourceAddresses).length === 0 ? [about(texts.noSources)] : []),
  ];
}

function networksOf(texts: readonly string[]): string[] {
  return texts.flatMap((text) => canonicalIp(text.trim()) ?? parseCidr(text.trim())?.text ?? []);
}

interface Member {
  readonly name: string;
  readonly address: string | undefined;
  readonly port: number;
  readonly location: string;
  readonly isStandby: boolean;
}

class Page {
  readonly #context: ExportContext;
  readonly #balancer: ExternalLoadBalancer;
  readonly #members: readonly Member[];

  constructor(context: ExportContext, balancer: ExternalLoadBalancer) {
    this.#context = context;
    this.#balancer = balancer;
    const { index, site } = context;
    this.#members = backendsOf(index, balancer.id).flatMap(({ component, link }) => {
      const at = site.hostById.get(component.host);
      if (at === undefined) return [];
      return {
        name: at.name,
        address: at.address,
        port:
          component.kind === 'load-balancer'
            ? component.port
            : index.topology.cluster.apiServerPort,
        location: this.#locationName(at.host.failureDomain),
        isStandby: link.mode === 'standby',
      };
    });
  }

  print(): string[] {
    const { name, devices } = this.#balancer;
    const { clusterName } = this.#context.index.topology.cluster;
    return [
      markdownHeading(1, this.#say(texts.title, { name })),
      this.#say(texts.intro, { name: markdownText(name), cluster: markdownText(clusterName) }),
      markdownHeading(2, this.#say(texts.server)),
      this.#settings(this.#server()),
      ...(devices.length === 0
        ? []
        : [
            markdownHeading(2, this.#say(texts.devices)),
            markdownTable(
              [this.#say(texts.device), this.#say(texts.location)],
              devices.map((device) => [device.name, this.#locationName(device.failureDomain)]),
            ),
          ]),
      markdownHeading(2, this.#say(texts.pool)),
      this.#pool(),
      markdownHeading(2, this.#say(texts.check)),
      this.#settings([
        [texts.request, { code: 'HTTPS GET /readyz' }],
        [texts.expected, { code: '200' }],
        [texts.login, this.#say(texts.noLogin)],
        [texts.interval, `${haproxyTimers.interval} s`],
        [texts.fall, String(haproxyTimers.fall)],
        [texts.rise, String(haproxyTimers.rise)],
      ]),
      this.#say(texts.whyReadyz),
      markdownHeading(2, this.#say(texts.firewalls)),
      this.#firewalls(),
      markdownHeading(2, this.#say(texts.itself)),
      this.#say(this.#isReachedByFile() ? texts.hostsFile : texts.through),
      markdownHeading(2, this.#say(texts.tests)),
      ...this.#tests(),
    ];
  }

  #server(): readonly (readonly [Localized, MarkdownCell])[] {
    const { address, port } = this.#balancer;
    const { host } = this.#context.site.endpoint;
    const name = host === undefined ? undefined : dnsName(host);
    return [
      [texts.address, address.trim() === '' ? this.#say(texts.toChoose) : { code: address.trim() }],
      ...(name === undefined || name === dnsName(address)
        ? []
        : [[texts.record, { code: name }] as const]),
      [texts.port, { code: `tcp/${port}` }],
      [texts.mode, this.#say(texts.passThrough)],
      [texts.balancing, this.#say(texts.leastConnections)],
      [texts.idle, `${idleHours} h`],
      [texts.connect, `${haproxyTimers.connect} s`],
    ];
  }

  #pool(): string {
    if (this.#members.length === 0) return this.#say(texts.noMembers);
    const hasStandby = this.#members.some(({ isStandby }) => isStandby);
    return markdownTable(
      [
        texts.member,
        texts.address,
        texts.port,
        texts.location,
        ...(hasStandby ? [texts.use] : []),
      ].map((head) => this.#say(head)),
      this.#members.map(({ name, address, port, location, isStandby }): MarkdownCell[] => [
        { code: name },
        address === undefined ? this.#say(texts.unknown) : { code: address },
        { code: `tcp/${port}` },
        location,
        ...(hasStandby ? [this.#say(isStandby ? texts.standby : texts.active)] : []),
      ]),
    );
  }

  #firewalls(): string {
    const { address, port, sourceAddresses, name } = this.#balancer;
    const sources = networksOf(sourceAddresses);
    const front = address.trim() === '' ? name : address.trim();
    const from = sources.length === 0 ? this.#say(texts.askSources) : sources.join(', ');
    return markdownTable(
      [texts.from, texts.to, texts.port].map((head) => this.#say(head)),
      [
        [this.#say(texts.clients), front, { code: `tcp/${port}` }],
        ...this.#members.map((member): MarkdownCell[] => [
          from,
          member.address ?? member.name,
          { code: `tcp/${member.port}` },
        ]),
      ],
    );
  }

  #tests(): string[] {
    const { host } = this.#context.site.endpoint;
    const { address, port } = this.#balancer;
    const url = `https://${urlHost(host ?? (address.trim() || 'ADDRESS'))}:${port}/readyz`;
    const ask = command('curl', '-fsSk', '-m', 3, url);
    return [
      this.#say(texts.testAnswer, { answer: markdownCode('ok') }),
      markdownFence(`${ask}\n`, 'sh'),
      markdownList([
        this.#say(texts.testPool),
        ...(this.#balancer.devices.length === 1 ? [] : [this.#say(texts.testFailover)]),
        this.#say(texts.testIdle, { command: markdownCode('kubectl get pods -A --watch') }),
      ]),
      markdownFence(`while sleep 1; do ${ask}; echo; done\n`, 'sh'),
    ];
  }

  #isReachedByFile(): boolean {
    return reachesItself(this.#context.index.topology.cluster, this.#balancer);
  }

  #settings(rows: readonly (readonly [Localized, MarkdownCell])[]): string {
    return markdownTable(
      [this.#say(texts.setting), this.#say(texts.value)],
      rows.map(([label, value]) => [this.#say(label), value]),
    );
  }

  #locationName(id: string | undefined): string {
    const domain = id === undefined ? undefined : this.#context.index.domains.get(id);
    return domain?.name ?? this.#say(texts.unknown);
  }

  #say(text: Localized, data?: MessageData): string {
    const { language } = this.#context;
    return data === undefined
      ? inLanguage(text, language)
      : renderMessage(message(text, data), language);
  }
}

const texts = localizedTexts({
  noAddress:
    'External load balancer “{endpoint}” has no address. Enter it when the network team has chosen one.',
  noSources:
    'The source addresses of “{endpoint}” are unknown. Ask the network team, because firewalls must allow them to reach the masters.',
  title: 'Load balancer “{name}”',
  intro:
    'For the network team: the settings of “{name}”, through which all clients reach the API of the Kubernetes cluster “{cluster}”.',
  setting: 'Setting',
  value: 'Value',
  server: 'Virtual server',
  address: 'Address',
  toChoose: 'a free address of your choice. Tell the Kubernetes team.',
  record: 'DNS record for this address',
  port: 'Port',
  mode: 'Type',
  passThrough:
    'TCP (layer 4). TLS passes through unchanged, because clients log in with certificates.',
  balancing: 'Balancing',
  leastConnections: 'least connections, without persistence',
  idle: 'Idle timeout',
  connect: 'Connect timeout',
  devices: 'Devices',
  device: 'Device',
  location: 'Location',
  pool: 'Pool',
  noMembers: 'The design has no masters behind this load balancer yet.',
  member: 'Member',
  use: 'Use',
  active: 'active',
  standby: 'standby, only if no active member works',
  unknown: 'unknown',
  check: 'Health check',
  request: 'Request',
  expected: 'Expected status',
  login: 'Credentials',
  noLogin: 'none. Do not verify the certificate, which the cluster’s own CA has signed.',
  interval: 'Interval',
  fall: 'Failed checks until a member is down',
  rise: 'Successful checks until it is up again',
  whyReadyz:
    'A check of the port alone is not enough: a master without etcd still accepts connections. Before a master stops, `/readyz` fails for 15 s, while it still serves requests.',
  firewalls: 'Firewalls',
  from: 'From',
  to: 'To',
  clients: 'all masters and workers, and the machines of administrators',
  askSources: 'source addresses of the devices (unknown)',
  itself: 'How masters reach themselves',
  through:
    'Masters use this load balancer, too. Some connections go back to the master that opened them. Therefore, replace the source address by one of the load balancer (SNAT). Otherwise these connections time out.',
  hostsFile:
    'Masters resolve the API’s name to their own address (`/etc/hosts`), so they do not need this load balancer.',
  tests: 'Tests',
  testAnswer: 'When the first master runs, the answer is {answer}:',
  testPool: 'The pool shows every master as healthy.',
  testFailover:
    'Fail over to the other device while the loop below runs. Only a few requests may fail.',
  testIdle: '{command} stays open for an hour, although it is mostly idle.',
});
