import { proxyFile } from '../../design/site/proxy.ts';

/** Exports the HTTP proxy variables for the commands that follow. */
const loadProxy = `set -a && . ${proxyFile} && set +a`;

/** A command with which a host downloads something, through the proxy if there is one. */
export function downloadCommand(command: string, proxied: boolean): string {
  return proxied ? `${loadProxy} && ${command}` : command;
}
