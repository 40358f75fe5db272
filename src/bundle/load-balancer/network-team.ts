import { extraEndpointPortNames } from '../../design/graph/installer-proxy.ts';
import { answersReadyz } from '../../design/model/control-plane/installer.ts';
import { command } from '../../format/shell.ts';
import { backendsOf } from '../../design/graph/topology-index.ts';
import { canonicalIp, parseCidr } from '../../design/model/network/ip.ts';
import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import { mastersBypassBalancer } from '../../design/model/load-balancing/hairpin.ts';
import type { ExternalLoadBalancer } from '../../design/model/topology.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { urlHost } from '../../design/site/site.ts';
import {
  hiddenComment,
  heading,
  tableBlock,
  shellBlock,
  listBlock,
  type BlockPart,
  type Block,
} from '../../report/blocks/block.ts';
import { inlineCode, type Inline } from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { siteFailoverRequests } from '../../report/network-section.ts';
import type { ExportContext, Exporter, Note } from '../exporter.ts';
import { balancerRequirements, usualTimes } from './requirements.ts';
import { isHealthCheckedDns } from '../../design/model/load-balancing/dns-settings.ts';
import { gslbRequestSection } from './checked-name.ts';
import { unknownDeviceFacts } from '../../verdict/unknown/device-question.ts';
import { isExampleName, placeholdersIn } from '../../design/model/provenance/placeholders.ts';
import { dnsNameOrIp } from '../../design/site/api-endpoint.ts';

export const networkTeamPage = 'network-team.md';

const serverSettings = Object.values(balancerRequirements(usualTimes))
  .filter(({ part }) => part === 'server')
  .map(({ label, value }) => [label, value] as const);

/**
 * `network-team.md`: asks the network team to set up an external load balancer or a DNS name with
 * health checks.
 */
export const networkTeamExporter: Exporter = {
  id: 'network-team',
  title: { en: 'For the network team' },
  export: (context) => {
    const balancers = context.index.topology.endpoints.filter(
      (each) => each.kind === 'external-lb',
    );
    const names = context.index.topology.endpoints.filter(isHealthCheckedDns);
    if (balancers.length + names.length === 0) return { files: [], notes: [] };
    const orders = [
      balancers.map((balancer) => new Page(context, balancer).buildSections()),
      names.map((name) => gslbRequestSection(context, name)),
    ];
    const content = printMarkdown(
      [hiddenComment(context.header), placeholderWarning(context, orders), orders],
      context.language,
    );
    return {
      files: [{ path: networkTeamPage, content, mode: 0o644, syntax: 'markdown' }],
      notes: balancers.flatMap((balancer) => missingAddressNotes(balancer)),
    };
  },
};

/**
 * Returns a warning that lists the placeholders in `orders`. The README has one too, but the
 * network team gets only this page.
 */
function placeholderWarning({ index, language }: ExportContext, orders: BlockPart): BlockPart {
  const text = printMarkdown(orders, language);
  // The second pattern finds names outside of code spans, such as those of locations.
  const words = new Set([...text.split('`'), ...(text.match(/\w+(?:[.-]+\w+)*/g) ?? [])]);
  const values = [...words]
    .filter((word) => /^[\w.:-]+$/.test(word))
    .filter((word) => isExampleName(word) || placeholdersIn(index.topology).has(word))
    .map((word) => inlineCode(word));
  return values.length > 0 && message(texts.draft, { values });
}

function missingAddressNotes({ name, address, sourceAddresses }: ExternalLoadBalancer): Note[] {
  const pageNote = (text: Localized): Note => ({
    ...message(text, { endpoint: name }),
    path: networkTeamPage,
  });
  return [
    ...(address.trim() === '' ? [pageNote(texts.noAddress)] : []),
    ...(validIpsAndCidrs(sourceAddresses).length === 0 ? [pageNote(texts.noSources)] : []),
  ];
}

function validIpsAndCidrs(texts: readonly string[]): string[] {
  return texts.flatMap((text) => canonicalIp(text.trim()) ?? parseCidr(text.trim())?.text ?? []);
}

interface Member {
  readonly name: string;
  readonly address: string | undefined;
  readonly port: number;
  readonly location: Inline;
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

  buildSections(): BlockPart {
    const { id, name, devices, siteFailover } = this.#balancer;
    const isOpen = unknownDeviceFacts(this.#context.index).some(
      ({ fact, element }) => fact === 'site-failover' && element === id,
    );
    const failover =
      siteFailover === undefined
        ? isOpen && texts.openFailover
        : siteFailoverRequests[siteFailover];
    const { clusterName } = this.#context.index.topology.cluster;
    return [
      heading(1, message(texts.title, { name })),
      message(texts.intro, { name, cluster: clusterName }),
      heading(2, texts.server),
      this.#settingsTable(this.#virtualServerRows()),
      ...(devices.length === 0
        ? []
        : [
            heading(2, texts.devices),
            tableBlock(
              [texts.device, texts.location],
              devices.map((device) => [device.name, this.#locationName(device.failureDomain)]),
            ),
          ]),
      failover && [heading(2, texts.sites), failover],
      heading(2, texts.pool),
      this.#poolTable(),
      heading(2, texts.check),
      this.#healthCheckSection(),
      heading(2, texts.firewalls),
      this.#firewallTable(),
      heading(2, texts.itself),
      this.#usesHostsFile() ? texts.hostsFile : texts.through,
      heading(2, texts.tests),
      this.#testSection(),
    ];
  }

  #healthCheckSection(): BlockPart {
    const { cluster } = this.#context.index.topology;
    const { request, status, login, interval, timeout, fall, rise } =
      balancerRequirements(usualTimes);
    const asksReadyz = answersReadyz(cluster) === true;
    const ports = extraEndpointPortNames(this.#context.index).map((port) => inlineCode(port));
    const rows = [...(asksReadyz ? [request, status, login] : []), interval, timeout, fall, rise];
    return [
      this.#settingsTable([
        ...(asksReadyz ? [] : [[request.label, texts.connection] as const]),
        ...rows.map(({ label, value }) => [label, value] as const),
      ]),
      asksReadyz ? texts.whyReadyz : texts.whyTcp,
      ports.length > 0 && [
        heading(2, texts.further),
        message(texts.furtherPorts, { ports, api: inlineCode(`tcp/${cluster.apiServerPort}`) }),
      ],
    ];
  }

  #virtualServerRows(): readonly (readonly [Localized, Inline])[] {
    const { address, port } = this.#balancer;
    const { host } = this.#context.site.endpoint;
    const name = host === undefined ? undefined : dnsName(host);
    return [
      [texts.address, address.trim() === '' ? texts.toChoose : inlineCode(address.trim())],
      ...(name === undefined || name === dnsName(address)
        ? []
        : [[texts.record, inlineCode(name)] as const]),
      [texts.port, inlineCode(`tcp/${port}`)],
      ...serverSettings,
    ];
  }

  #poolTable(): BlockPart {
    if (this.#members.length === 0) return texts.noMembers;
    const hasStandby = this.#members.some(({ isStandby }) => isStandby);
    return tableBlock(
      [texts.member, texts.address, texts.port, texts.location, ...(hasStandby ? [texts.use] : [])],
      this.#members.map(({ name, address, port, location, isStandby }): Inline[] => [
        inlineCode(name),
        address === undefined ? texts.unknown : inlineCode(address),
        inlineCode(`tcp/${port}`),
        location,
        ...(hasStandby ? [isStandby ? texts.standby : texts.active] : []),
      ]),
    );
  }

  #firewallTable(): Block {
    const { address, port, sourceAddresses, name } = this.#balancer;
    const { index, site } = this.#context;
    const sources = validIpsAndCidrs(sourceAddresses);
    const addressOrName = address.trim() === '' ? name : address.trim();
    const from = sources.length === 0 ? texts.askSources : sources.join(', ');
    const further = extraEndpointPortNames(this.#context.index);
    const portsCell = (first: number): Inline =>
      inlineCode([`tcp/${first}`, ...further].join(', '));
    return tableBlock(
      [texts.from, texts.to, texts.port],
      [
        [texts.clients, addressOrName, portsCell(port)],
        ...this.#members.map((member): Inline[] => [
          from,
          member.address ?? member.name,
          portsCell(member.port),
        ]),
        ...site.controlPlanes.map((at): Inline[] => [
          texts.pods,
          at.address ?? at.name,
          inlineCode(`tcp/${index.topology.cluster.apiServerPort}`),
        ]),
      ],
    );
  }

  #testSection(): BlockPart {
    const { host } = this.#context.site.endpoint;
    const { address, port } = this.#balancer;
    const url = `https://${urlHost(host ?? dnsNameOrIp(address) ?? 'ADDRESS')}:${port}/readyz`;
    const isOpen = answersReadyz(this.#context.index.topology.cluster) === true;
    const ask = command('curl', isOpen ? '-fsSk' : '-sSk', '-m', 3, url);
    return [
      isOpen ? message(texts.testAnswer, { answer: inlineCode('ok') }) : texts.testAnyAnswer,
      shellBlock([ask]),
      listBlock([
        texts.testPool,
        ...(this.#balancer.devices.length === 1 || this.#balancer.siteFailover === 'none'
          ? []
          : [texts.testFailover]),
        message(texts.testIdle, { command: inlineCode('kubectl get pods -A --watch') }),
      ]),
      shellBlock([`while sleep 1; do ${ask}; echo; done`]),
    ];
  }

  #usesHostsFile(): boolean {
    return mastersBypassBalancer(this.#context.index.topology.cluster, this.#balancer);
  }

  #settingsTable(rows: readonly (readonly [Localized, Inline])[]): Block {
    return tableBlock([texts.setting, texts.value], rows);
  }

  #locationName(id: string | undefined): Inline {
    const domain = id === undefined ? undefined : this.#context.index.domains.get(id);
    return domain?.name ?? texts.unknown;
  }
}

const texts = localizedTexts({
  noAddress:
    'External load balancer “{endpoint}” has no address. Enter it when the network team has chosen one.',
  noSources:
    'The source addresses of “{endpoint}” are unknown. Ask the network team, because firewalls must allow them to reach the masters.',
  title: 'Load balancer “{name}”',
  intro:
    'For the network team: these are the settings for “{name}”. All clients reach the API of the Kubernetes cluster “{cluster}” through this load balancer.',
  setting: 'Setting',
  value: 'Value',
  server: 'Virtual server',
  address: 'Address',
  toChoose: 'a free address of your choice. Tell the Kubernetes team which one you choose.',
  record: 'DNS record for this address',
  port: 'Port',
  devices: 'Devices',
  device: 'Device',
  location: 'Location',
  sites: 'Failover between sites',
  openFailover:
    'Not decided yet. The devices are in several sites. Tell the Kubernetes team how the address fails over between sites: via BGP, via DNS, within a shared subnet, or not at all.',
  draft: 'This request is a draft. These values are placeholders: {values}.',
  pool: 'Pool',
  noMembers: 'The design has no masters behind this load balancer yet.',
  member: 'Member',
  use: 'Use',
  active: 'active',
  standby: 'standby, used only if all active members are down',
  unknown: 'unknown',
  check: 'Health check',
  whyReadyz:
    'A port check alone is not enough, because a master that cannot reach etcd still accepts connections. With a shutdown delay, `/readyz` also gives early warning: it starts failing while a master that is shutting down still serves requests.',
  connection: 'none. A TCP connection is enough.',
  whyTcp:
    'Do not use `/readyz` for the health check. These API servers can return 401 to requests without credentials, which would mark every member as down.',
  further: 'Additional ports',
  furtherPorts:
    'The nodes also need {ports} at the same address. Create a virtual server for each port, and forward it to that port on the same members. Run the health check for those members on {api}, because the additional port can be open before a master is ready.',
  testAnyAnswer:
    'Once the first master is running, this command should get a response, possibly “Unauthorized”:',
  firewalls: 'Firewalls',
  from: 'From',
  to: 'To',
  clients: 'all masters and workers, and administrators’ machines',
  pods: 'all masters and workers, because pods bypass the load balancer',
  askSources: 'source addresses of the load balancer devices (unknown)',
  itself: 'How masters reach themselves',
  through:
    'The masters also use this load balancer, so some connections are sent back to the master that opened them. Replace the source address with one of the load balancer’s own (SNAT). Otherwise, these connections time out.',
  hostsFile:
    'Masters resolve the API’s DNS name to their own address (via `/etc/hosts`), so they do not need this load balancer.',
  tests: 'Tests',
  testAnswer: 'Once the first master is running, this command should return {answer}:',
  testPool: 'The pool should show every master as healthy.',
  testFailover:
    'Fail over to the other device while the loop below is running. Only a few requests should fail.',
  testIdle:
    '{command} should stay open for 25 minutes, even though it is mostly idle. The API server itself closes it after 30 to 60 minutes.',
});
