import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import { haproxyTimers, requestedIdleHours } from '../../design/model/default-timers.ts';
import type { HaproxyDirective } from '../../format/haproxy-cfg.ts';
import { inlineCode, type Inline } from '../../report/blocks/inline.ts';
import { formatDuration } from './duration.ts';

/** What every load balancer of the API must do, in words and in the syntax of HAProxy. */
export interface BalancerRequirement {
  readonly part: 'server' | 'check';
  readonly label: Localized;
  readonly value: Inline;
  readonly haproxy: HaproxyDirective['words'];
}

/** The values that a design can choose for its own load balancers. Times are in seconds. */
export interface RequiredTimes {
  readonly idle: number;
  readonly connect: number;
  readonly interval: number;
  readonly rise: number;
  readonly fall: number;
}

/** The timers requested for an external load balancer. */
export const usualTimes: RequiredTimes = { ...haproxyTimers, idle: requestedIdleHours * 3_600 };

const probe = { method: 'GET', path: '/readyz', version: 'HTTP/1.1', host: 'kubernetes' } as const;

/**
 * The raw HTTP request of the health check. kube-apiserver answers 400 if it lacks the HTTP version
 * or `Host`.
 */
const probeText = [
  `${probe.method} ${probe.path} ${probe.version}`,
  `Host: ${probe.host}`,
  'Connection: close',
  '',
  '',
].join(String.raw`\r\n`);

const texts = localizedTexts({
  mode: 'Type',
  passThrough:
    'TCP (layer 4). TLS must pass through unchanged, because clients authenticate with certificates.',
  balancing: 'Balancing',
  leastConnections: 'least connections, without persistence',
  idle: 'Idle timeout',
  connect: 'Connect timeout',
  down: 'When a member is down',
  close:
    'close its connections, so that clients reconnect to another master. On F5, set “Action On Service Down” to “Reject”.',
  request: 'Request',
  asText: '{request}, as text: {text}',
  expected: 'Expected status',
  login: 'Credentials',
  noLogin:
    'none. Do not verify the server certificate, because it is signed by the cluster’s own CA.',
  interval: 'Interval',
  timeout: 'Timeout per check',
  fall: 'Failed checks to mark a member down',
  rise: 'Successful checks to mark it up again',
});

const readableDuration = (seconds: number): string =>
  formatDuration(seconds).replace(/(?=[a-z])/, ' ');

/**
 * Returns the settings that every API load balancer needs. Both `haproxy.cfg` and the page for the
 * network team are printed from them.
 */
export function balancerRequirements({ idle, connect, interval, rise, fall }: RequiredTimes) {
  const requirementFactory =
    (part: BalancerRequirement['part']) =>
    (
      label: Localized,
      value: Inline,
      ...haproxy: BalancerRequirement['haproxy']
    ): BalancerRequirement => ({
      part,
      label,
      value,
      haproxy,
    });
  const [server, check] = [requirementFactory('server'), requirementFactory('check')];
  const { method, path, version, host } = probe;
  const request = message(texts.asText, {
    request: inlineCode(`HTTPS ${method} ${path}`),
    text: inlineCode(probeText),
  });
  const send = ['send', 'meth', method, 'uri', path, 'ver', version, 'hdr', 'Host', host];
  const timeout = haproxyTimers.check;
  return {
    mode: server(texts.mode, texts.passThrough, 'mode', 'tcp'),
    balance: server(texts.balancing, texts.leastConnections, 'balance', 'leastconn'),
    idle: server(texts.idle, readableDuration(idle), 'timeout', 'tunnel', formatDuration(idle)),
    connect: server(
      texts.connect,
      readableDuration(connect),
      'timeout',
      'connect',
      formatDuration(connect),
    ),
    down: server(texts.down, texts.close, 'on-marked-down', 'shutdown-sessions'),
    request: check(texts.request, request, 'http-check', ...send),
    status: check(texts.expected, inlineCode('200'), 'http-check', 'expect', 'status', '200'),
    login: check(texts.login, texts.noLogin, 'check-ssl', 'verify', 'none'),
    interval: check(texts.interval, readableDuration(interval), 'inter', formatDuration(interval)),
    timeout: check(
      texts.timeout,
      readableDuration(timeout),
      'timeout',
      'check',
      formatDuration(timeout),
    ),
    fall: check(texts.fall, String(fall), 'fall', fall),
    rise: check(texts.rise, String(rise), 'rise', rise),
  } as const;
}

export type Requirements = ReturnType<typeof balancerRequirements>;
