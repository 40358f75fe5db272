import { command, shellComments } from '../../format/shell.ts';
import { installMissing } from './packages.ts';

type Service = 'haproxy' | 'nginx' | 'keepalived';

/**
 * What the SELinux policy of RHEL needs for each service: a boolean to turn on, and the type of the
 * ports that it may listen on.
 */
const policy: Readonly<Record<Service, { readonly boolean: string; readonly portType?: string }>> =
  {
    haproxy: { boolean: 'haproxy_connect_any' },
    nginx: { boolean: 'httpd_can_network_connect', portType: 'http_port_t' },
    keepalived: { boolean: 'keepalived_connect_any' },
  };

/** @param ports that the load balancer listens on */
export function allowInSelinux(services: readonly Service[], ports: readonly number[]): string[] {
  if (services.length === 0) return [];
  const type = services.map((name) => policy[name].portType).find((found) => found !== undefined);
  return [
    ...shellComments(
      'By default, SELinux does not let load balancers use the port of the API, nor checks of keepalived connect.',
    ),
    'if command -v getenforce >/dev/null && [ "$(getenforce)" != Disabled ]; then',
    '    allow() {',
    '        case $(getsebool "$1" 2>/dev/null) in',
    '            *off) run setsebool -P "$1" 1 ;;',
    '        esac',
    '    }',
    ...services.map((name) => `    ${command('allow', policy[name].boolean)}`),
    ...(type === undefined
      ? []
      : [
          ...installMissing(['semanage']).map((line) => `    ${line}`),
          `    for port in ${ports.join(' ')}; do`,
          `        if semanage port -l 2>/dev/null | grep -Eq "^${type} +tcp +(.* )?$port(,|$)"; then continue; fi`,
          `        run ${command('semanage', 'port', '-a', '-t', type, '-p', 'tcp')} "$port" 2>/dev/null ||`,
          '            # The port has another type.',
          `            run ${command('semanage', 'port', '-m', '-t', type, '-p', 'tcp')} "$port"`,
          '    done',
        ]),
    'fi',
  ];
}
