import type { HaproxyDirective, HaproxySection } from '../../format/haproxy-cfg.ts';
import { haproxyPace, loadBalancerSettings } from '../../design/model/load-balancer-settings.ts';
import { haproxyTimers } from '../../design/model/timers.ts';
import type { LoadBalancer } from '../../design/model/topology.ts';
import { urlHost } from '../../design/site/site.ts';
import type { ApiServer } from './backends.ts';
import { duration } from './duration.ts';

/** What a proxy on a node does in its own way. */
export interface ForwardingChoices {
  /** Seconds to wait for a connection to a master. */
  readonly connect?: number;
  readonly checks?: boolean;
}

/** The sections that forward to the masters, for a load balancer and for the proxy of a node. */
export function haproxyForwarding(
  loadBalancer: LoadBalancer,
  servers: readonly ApiServer[],
  binds: readonly HaproxyDirective[],
  { connect = haproxyTimers.connect, checks = true }: ForwardingChoices = {},
): HaproxySection[] {
  const { idleTimeout } = loadBalancerSettings(loadBalancer);
  const beforeData = duration(Math.min(3_600, idleTimeout));
  return [
    {
      kind: 'defaults',
      directives: [
        {
          words: ['mode', 'tcp'],
          comment: 'TLS and client certificates must reach kube-apiserver unchanged.',
        },
        { words: ['log', 'global'] },
        { words: ['option', 'tcplog'] },
        { words: ['option', 'dontlognull'] },
        {
          words: ['option', 'redispatch'],
          comment: 'If one master does not accept the connection, try another.',
        },
        { words: ['retries', 2] },
        {
          words: ['option', 'clitcpka'],
          comment: 'Keepalives detect dead peers long before the timeouts below.',
        },
        { words: ['option', 'srvtcpka'] },
        { words: ['timeout', 'connect', duration(connect)] },
        {
          words: ['timeout', 'client', beforeData],
          comment: 'Watches, exec and logs are often idle. Short timeouts break them.',
        },
        { words: ['timeout', 'server', beforeData] },
        {
          words: ['timeout', 'tunnel', duration(idleTimeout)],
          comment:
            'As soon as data flows, this applies instead of the two timeouts above. kubelet streams can be idle for up to 4 h.',
        },
        { words: ['timeout', 'client-fin', '30s'] },
        { words: ['timeout', 'queue', '30s'] },
        { words: ['timeout', 'check', duration(haproxyTimers.check)] },
      ],
    },
    {
      kind: 'frontend',
      name: 'kube-apiserver',
      directives: [...binds, { words: ['default_backend', 'kube-apiservers'] }],
    },
    {
      kind: 'backend',
      name: 'kube-apiservers',
      directives: [
        {
          words: ['balance', 'leastconn'],
          comment:
            'Connections stay open for hours. With round robin, a restarted master would stay idle.',
        },
        ...(checks ? healthCheck(loadBalancer) : []),
        ...servers.map(serverLine),
      ],
    },
  ];
}

function healthCheck(loadBalancer: LoadBalancer): HaproxyDirective[] {
  const { interval, fast, whileDown, rise, fall } = haproxyPace(loadBalancer);
  const pace = [
    'inter',
    duration(interval),
    'fastinter',
    duration(fast),
    'downinter',
    duration(whileDown),
    'rise',
    rise,
    'fall',
    fall,
  ];
  const cut = ['on-marked-down', 'shutdown-sessions'] as const;
  if (loadBalancer.healthCheck === 'tcp') {
    return [
      {
        words: ['default-server', 'check', ...pace, ...cut],
        comment: 'A TCP check is enough. Reads stay possible while etcd has no quorum.',
      },
    ];
  }
  return [
    { words: ['option', 'httpchk'] },
    {
      words: [
        'http-check',
        'send',
        'meth',
        'GET',
        'uri',
        '/readyz',
        'ver',
        'HTTP/1.1',
        'hdr',
        'Host',
        'kubernetes',
      ],
      comment:
        '/readyz fails first, both during a graceful shutdown and while this API server has lost etcd. It ' +
        'must be readable without authentication (--anonymous-auth is on by default).',
    },
    { words: ['http-check', 'expect', 'status', '200'] },
    {
      words: ['default-server', 'check', 'check-ssl', 'verify', 'none', ...pace, ...cut],
      comment:
        'Only the probe skips verification, because the CA does not exist before kubeadm init. Sessions to a ' +
        'master that is down are closed, so that watches do not stay on it.',
    },
  ];
}

function serverLine({ name, address, port, backup }: ApiServer): HaproxyDirective {
  return {
    words: ['server', name, `${urlHost(address)}:${port}`, ...(backup ? ['backup'] : [])],
  };
}
