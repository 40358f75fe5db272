import { localizedTexts } from '../../../design/model/message.ts';
import { anyRegistry, parseRegistryMirror } from '../../../design/site/registry-mirrors.ts';
import type { FileNotes } from '../text/notes.ts';

const texts = localizedTexts({
  noRegistry:
    'Quorate could not determine which registry these mirrors are for, so they were skipped. Import the file with its directory, such as certs.d/docker.io/hosts.toml.',
  invalid: 'This mirror has no valid registry or URL and was skipped.',
  access:
    'A design does not store registry certificates, passwords or TLS exceptions. Set them on the hosts again after you install.',
});

/** Matches the TOML header of a mirror in `hosts.toml`, or its deprecated form in `config.toml`. */
export const mirrorTable =
  /^[ \t]*\[(?:host\.["']([^"'\n]+)["']|plugins\.[^\]\s]*\.registry\.mirrors\.["']([^"'\n]+)["'])\]/m;

const access =
  /^[ \t]*(?:(?:insecure_)?skip_verify ?= ?true|(?:ca|client|ca_file|password|auth) ?=)/;

/** Returns the mirrors in `config.toml` or in a `hosts.toml`, each as `registry=url`. */
export function mirrorsIn(text: string, file: string, notes: FileNotes): string[] {
  const lines = text.split('\n').map((line) => line.replace(/(?:^|\s)#.*/, ''));
  const own = registryOfFile(text, file);
  const found: { line: number; registry: string | undefined; url: string }[] = [];
  let listed: string | undefined;
  for (const [at, content] of lines.entries()) {
    const line = at + 1;
    if (/^[ \t]*\[/.test(content)) {
      const [, url, registry] = mirrorTable.exec(content) ?? [];
      listed = registry === '*' ? anyRegistry : registry;
      if (url !== undefined) found.push({ line, registry: own, url });
    } else if (listed !== undefined) {
      // Every quoted string in a mirror's table is an endpoint, because `endpoint` is its only key.
      // The list can span lines.
      for (const [, url = ''] of content.matchAll(/["']([^"']+)["']/g)) {
        found.push({ line, registry: listed, url });
      }
    }
  }
  const unnamed = found.find(({ registry }) => registry === undefined);
  if (unnamed !== undefined) notes.add(unnamed.line, texts.noRegistry);
  const special = lines.findIndex((line) => access.test(line));
  if (special >= 0) notes.add(special + 1, texts.access);
  return found.flatMap(({ line, registry, url }) => {
    if (registry === undefined) return [];
    // Strips credentials from the URL, and defaults to https as containerd does.
    const plain = (url.includes('://') ? url : `https://${url}`).replace(/\/\/[^/]*@/, '//');
    const mirror = parseRegistryMirror(`${registry}=${plain}`);
    if (mirror === undefined) notes.add(line, texts.invalid);
    return mirror === undefined || isUpstreamUrl(mirror)
      ? []
      : [`${mirror.registry}=${mirror.url}`];
  });
}

/** The real host behind `docker.io`. */
const dockerHub = 'registry-1.docker.io';

function isUpstreamUrl({ registry, url }: { registry: string; url: string }): boolean {
  return url === `https://${registry === 'docker.io' ? dockerHub : registry}`;
}

/**
 * Returns the registry that a `hosts.toml` is for: the name of its folder, or else the host in
 * `server`.
 */
function registryOfFile(text: string, file: string): string | undefined {
  const folder = file.split('/').at(-2) ?? '';
  if (folder !== 'certs.d' && (folder === anyRegistry || /[.:]|_\d+_$/.test(folder)))
    return folder.replace(/_(\d+)_$/, ':$1');
  const server = /^[ \t]*server ?= ?["']https?:\/\/([^"'/\s]+)/m.exec(text)?.[1];
  return server === dockerHub ? 'docker.io' : server;
}
