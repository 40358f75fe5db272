import { urlHost } from './site.ts';
import { dnsNameOrIp } from './api-endpoint.ts';

export const publicSource = 'https://pkgs.k8s.io';

/** A URL with an ordinary path, without a password or query. */
const url = /^(https?):\/\/(?:\[([^\]]*)\]|([^:/@]*))(:\d{1,5})?((?:\/[\w.~:%+-]+)*)\/?$/i;

/** Returns the URL of a mirror. Undefined for other text. */
export function mirrorUrl(text: string): string | undefined {
  const [, scheme = '', bracketed, plain = '', port = '', path = ''] = url.exec(text.trim()) ?? [];
  const host = dnsNameOrIp(bracketed ?? plain);
  return host === undefined
    ? undefined
    : `${scheme.toLowerCase()}://${urlHost(host)}${port}${path}`;
}

/** Some mirrors have other names for the folders, so a source can already contain them: `…/core/stable`. */
export function stableFolder(mirror: string | undefined): string {
  const source = mirror ?? publicSource;
  return /\/stable:?$/.test(source) ? source : `${source}/core:/stable:`;
}

/** Returns the folder of a minor version. Its packages are in `deb/` and `rpm/` below it. */
export function packageFolder(mirror: string | undefined, minor: string): string {
  return `${stableFolder(mirror)}/v${minor}/`;
}
