import { message, type Localized } from '../../../design/model/message.ts';
import type { Cluster } from '../../../design/model/topology.ts';
import type { ConfigReader } from '../facts.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { FileNotes } from '../text/notes.ts';
import { pauseImageRegistry } from '../tools/kubeasz.ts';
import { mirrorsIn, mirrorTable } from './containerd-mirrors.ts';

const nothing: Localized = {
  en: 'This file has no HTTP proxy, image registry or registry mirror for containerd.',
};

/** `http_proxy=…` in an environment file, or `Environment="HTTP_PROXY=…"` in a systemd drop-in. */
const variable =
  /^[ \t]*(?:export[ \t]+|Environment=)?["']?(https?_proxy|no_proxy)=["']?([^\s"']*)/gim;

/**
 * Matches the pause image: `sandbox_image` in version 2 of config.toml, `sandbox` in later ones.
 */
const pauseImage = /^[ \t]*sandbox(?:_image)?[ \t]*=[ \t]*["']([^"'\s]+)["']/m;

/** The HTTP proxy of containerd, the registry in its `config.toml`, and its mirrors. */
export const containerdReader: ConfigReader = {
  id: 'containerd',
  name: 'containerd',
  canRead: (text, file) =>
    pauseImage.test(text) ||
    mirrorTable.test(text) ||
    (/prox|containerd/i.test(file) && text.search(variable) >= 0),
  read: (text, file) => {
    const values = new Map(
      Array.from(text.matchAll(variable), ([, name = '', value = '']) => [
        name.toLowerCase(),
        value,
      ]),
    );
    const notes = new FileNotes(file);
    const mirrors = mirrorsIn(text, file, notes);
    const settings: Partial<Cluster> = omitUndefined({
      imageRegistry: pauseImageRegistry(pauseImage.exec(text)?.[1]),
      registryMirrors: mirrors.length === 0 ? undefined : mirrors,
      ...proxySettingsOf((name) => values.get(name)),
    });
    if (Object.keys(settings).length === 0) {
      const [note] = notes.all;
      return { ok: false, line: note?.at.line ?? 1, message: note?.message ?? message(nothing) };
    }
    return {
      ok: true,
      facts: [{ kind: 'cluster', at: { file, line: 1 }, settings }],
      notes: notes.all,
    };
  },
};

/** Reads the HTTP proxy from environment variables, which it asks for in lower case. */
export function proxySettingsOf(valueOf: (name: string) => string | undefined) {
  // Strips credentials from the proxy URL, so that the design does not store them.
  const url = (valueOf('https_proxy') || valueOf('http_proxy'))?.replace(/\/\/[^/]*@/, '//');
  const exceptions = valueOf('no_proxy')?.split(',').filter(Boolean) ?? [];
  return { httpProxy: url || undefined, noProxy: exceptions.length === 0 ? undefined : exceptions };
}
