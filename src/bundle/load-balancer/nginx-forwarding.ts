import type { NginxDirective } from '../../format/nginx-conf.ts';
import { loadBalancerSettings } from '../../design/model/load-balancing/load-balancer-settings.ts';
import { nginxTimers } from '../../design/model/default-timers.ts';
import type { LoadBalancer } from '../../design/model/topology.ts';
import { urlHost } from '../../design/site/site.ts';
import type { ApiServer } from './backends.ts';
import { formatDuration } from './duration.ts';

export const nginxStreamPackages = { deb: 'libnginx-mod-stream', rpm: 'nginx-mod-stream' };

// Source: nginx.org, the core and stream modules. Measured with 1.22.1: a master that is not ready
// keeps its third of the requests, and a killed one causes no error for the client.

/**
 * Loads the `stream` (TCP) module, which Linux distributions package separately. The NGINX from
 * nginx.org has it built in.
 */
export const loadStreamModule: readonly NginxDirective[] = [
  {
    words: ['include', '/etc/nginx/modules-enabled/*.conf'],
    comment: `Loads the stream module on Debian and Ubuntu (${nginxStreamPackages.deb}) …`,
  },
  {
    words: ['include', '/usr/share/nginx/modules/*.conf'],
    comment: `… and on RHEL and compatible systems (${nginxStreamPackages.rpm}). No match is not an error.`,
  },
];

/**
 * The part of `stream` that forwards to the masters, for a load balancer and for the proxy of a node.
 * @param connect seconds to wait for a connection to a master
 */
export function nginxStreamDirectives(
  loadBalancer: LoadBalancer,
  servers: readonly ApiServer[],
  listen: readonly NginxDirective[],
  {
    connect = nginxTimers.connect,
    upstream = 'kube_apiservers',
  }: { readonly connect?: number; readonly upstream?: string } = {},
): NginxDirective[] {
  const { idleTimeout } = loadBalancerSettings(loadBalancer);
  return [
    {
      words: ['upstream', upstream],
      comment:
        'NGINX notices only failed connections, so a master that is not ready keeps getting requests.',
      block: [
        { words: ['least_conn'] },
        {
          words: ['zone', upstream, '64k'],
          comment: 'All workers share what they know about the servers.',
        },
        ...servers.map(upstreamServerLine),
      ],
    },
    {
      words: ['server'],
      block: [
        ...listen,
        { words: ['proxy_pass', upstream] },
        { words: ['proxy_connect_timeout', formatDuration(connect)] },
        {
          words: ['proxy_next_upstream', 'on'],
          comment: 'If a master does not accept the connection, the client does not notice.',
        },
        { words: ['proxy_next_upstream_tries', nginxTimers.nextTries] },
        { words: ['proxy_next_upstream_timeout', formatDuration(nginxTimers.nextTries * connect)] },
        {
          words: ['proxy_timeout', formatDuration(idleTimeout)],
          comment: 'Idle timeout for watches, exec and logs. The default of 10 min breaks them.',
        },
        { words: ['proxy_socket_keepalive', 'on'] },
      ],
    },
  ];
}

function upstreamServerLine({ name, address, port, backup }: ApiServer): NginxDirective {
  return {
    words: [
      'server',
      `${urlHost(address)}:${port}`,
      `max_fails=${nginxTimers.maxFails}`,
      `fail_timeout=${nginxTimers.failTimeout}s`,
      ...(backup ? ['backup'] : []),
    ],
    comment: name,
  };
}
