import { isRecord } from '../../design/model/utils/is-record.ts';
import { readText } from '../../design/persistence/read-text.ts';

/** Whether a file in a folder may be a design: JSON or YAML, and no copy such as `prod.bak.yaml`. */
export function mayBeDesignName(name: string): boolean {
  return /\.(?:json|ya?ml)$/i.test(name) && !/\.bak\./i.test(name);
}

/**
 * Whether a file in a folder is a design: it has Quorate's `apiVersion`, or a name such as
 * `prod.topology.yaml`. A damaged design counts too, so that it is reported instead of skipped.
 * If its `apiVersion` is mistyped, `kind` and `hosts` identify it. `kind` alone would not,
 * because Kueue has a Topology too.
 */
export async function isDesignFile(
  name: string,
  read: () => Promise<Uint8Array>,
): Promise<boolean> {
  if (!mayBeDesignName(name)) return false;
  if (/(?:^|\.)topology\.\w+$/i.test(name)) return true;
  // A file that cannot be opened may be a design, so the reader must report it.
  const bytes = await read().catch(() => undefined);
  if (bytes === undefined) return true;
  const content = readText(bytes, name);
  const text = content.ok ? content.text : new TextDecoder().decode(bytes);
  const hasVersion = /apiVersion["']?\s*:\s*["']?quorate\//.test(text);
  if (!hasVersion && !/kind["']?\s*:\s*["']?Topology\b/.test(text)) return false;
  // Parses the file, because a report or a ConfigMap can have a design inside.
  const { parseJsonOrYamlText } = await import('../../design/persistence/decode-text.ts');
  const decoded = parseJsonOrYamlText(text, name);
  if (!decoded.ok) return hasVersion;
  if (!isRecord(decoded.value)) return false;
  const { apiVersion, kind, hosts } = decoded.value;
  return String(apiVersion).startsWith('quorate/') || (kind === 'Topology' && Array.isArray(hosts));
}
