import { endpointPort } from '../../design/graph/endpoint-target.ts';
import { backendsOf } from '../../design/graph/topology-index.ts';
import { dnsChecksReadyz, timeToLiveOf } from '../../design/model/load-balancing/dns-settings.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { dnsCheckTimers } from '../../design/model/default-timers.ts';
import type { DnsEndpoint } from '../../design/model/topology.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { heading, listBlock, tableBlock, type BlockPart } from '../../report/blocks/block.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { ExportContext } from '../exporter.ts';
import { balancerRequirements, usualTimes } from './requirements.ts';
import { describePodsToApi } from '../network/pods-to-api.ts';

const texts = localizedTexts({
  title: 'DNS name “{name}”',
  intro:
    'For the network team: the API of the Kubernetes cluster “{cluster}” needs a DNS name with health checks (GSLB).',
  setting: 'Setting',
  value: 'Value',
  name: 'Name',
  ttl: 'Time to live',
  answer: 'DNS response',
  healthy: 'all healthy addresses, in rotating order, so that clients can try the next one',
  fallback: 'If no member is healthy',
  all: 'all addresses. The installation needs the name to resolve before the first master is running.',
  servers:
    'Clients resolve the name for each new connection. The DNS servers for this name must run outside the cluster, and survive the loss of any one location.',
  noPin: 'Do not add the name to `/etc/hosts`, because that bypasses the health checks.',
  pool: 'Pool',
  member: 'Member',
  address: 'Address',
  port: 'Port',
  unknown: 'unknown',
  check: 'Health check',
  connection: 'none. A TCP connection is enough.',
  whyReadyz:
    'A port check alone is not enough. A master that cannot reach etcd still accepts connections, and so does a load balancer that cannot reach any master.',
  whyTcp:
    'Do not use `/readyz` for the health check. These API servers can return 401 to requests without credentials, which would mark every member as down.',
  firewalls: 'Firewalls',
  allow: 'The health checks and all API clients must be able to reach every member on {port}.',
  tests: 'Tests',
  testBefore: 'Before the installation, the name should resolve to all addresses.',
  testAfter:
    'Once the cluster is running, stop one member. Its address should disappear from the DNS response, and reappear when the member recovers.',
});

/** Returns the part of `network-team.md` that requests a DNS name with health checks (GSLB). */
export function gslbRequestSection(context: ExportContext, endpoint: DnsEndpoint): BlockPart {
  const { index, site } = context;
  const { cluster } = index.topology;
  const isFurther = endpoint.id !== site.endpoint.endpoint?.id && endpoint.name.includes('.');
  const name = dnsName(isFurther ? endpoint.name : (site.endpoint.host ?? ''));
  const port = inlineCode(`tcp/${endpointPort(index, endpoint)}`);
  const members = backendsOf(index, endpoint.id).flatMap(
    ({ component }) => site.hostById.get(component.host) ?? [],
  );
  const must = balancerRequirements({ ...usualTimes, ...dnsCheckTimers });
  const asksReadyz = dnsChecksReadyz(cluster, endpoint);
  const probe = asksReadyz
    ? [must.request, must.status, must.login]
    : [{ ...must.request, value: texts.connection }];
  const codeOrUnknown = (text: string | undefined) =>
    text === undefined ? texts.unknown : inlineCode(text);
  return [
    heading(1, message(texts.title, { name: name ?? endpoint.name })),
    message(texts.intro, { cluster: cluster.clusterName }),
    tableBlock(
      [texts.setting, texts.value],
      [
        [texts.name, codeOrUnknown(name)],
        [texts.ttl, `${timeToLiveOf(endpoint)} s`],
        [texts.answer, texts.healthy],
        [texts.fallback, texts.all],
      ],
    ),
    texts.servers,
    endpoint.id === site.endpoint.endpoint?.id && texts.noPin,
    heading(2, texts.pool),
    tableBlock(
      [texts.member, texts.address, texts.port],
      members.map((at) => [inlineCode(at.name), codeOrUnknown(at.address), port]),
    ),
    heading(2, texts.check),
    tableBlock(
      [texts.setting, texts.value],
      [...probe, must.interval, must.timeout, must.fall, must.rise].map(({ label, value }) => [
        label,
        value,
      ]),
    ),
    asksReadyz ? texts.whyReadyz : texts.whyTcp,
    heading(2, texts.firewalls),
    message(texts.allow, { port }),
    describePodsToApi(context),
    heading(2, texts.tests),
    listBlock([texts.testBefore, texts.testAfter]),
  ];
}
