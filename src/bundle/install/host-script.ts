import { shellComments, script } from '../../format/shell.ts';

/** What makes a script work the same on a company's host as on a bare one. */
export const hostPreamble: readonly string[] = [
  ...shellComments('Hardened hosts have 027 or 077. Then other users could not enter new folders.'),
  'umask 022',
  ...shellComments(
    'The API server could inherit a proxy, and etcdctl and curl would send local requests to it.',
  ),
  'unset http_proxy https_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY NO_PROXY',
  ...shellComments('Root can lack these folders after su or sudo.'),
  'PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin',
];

/** A script that runs as root on a host. One that downloads sets the proxy of the design itself. */
export function hostScript(heading: readonly string[], lines: readonly string[]): string {
  return script(heading, [...hostPreamble, ...lines]);
}
