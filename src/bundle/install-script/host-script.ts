import { shellComments, script } from '../../format/shell.ts';

/**
 * The first lines of host scripts. They normalise the umask, proxy variables and `PATH`, which
 * companies often customise.
 */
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

/**
 * Returns a script that runs as root on a host. `hostPreamble` unsets the proxy variables, so a
 * script that downloads must set the design's proxy itself.
 */
export function hostScript(heading: readonly string[], lines: readonly string[]): string {
  return script(heading, [...hostPreamble, ...lines]);
}
