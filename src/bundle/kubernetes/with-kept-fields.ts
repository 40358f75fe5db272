import { isRecord } from '../../design/model/values.ts';
import { YamlMapping, type YamlEntry, type YamlValue } from '../../format/yaml.ts';
import { canonicalIp } from '../../design/model/ip.ts';
import {
  fieldsToKeep,
  type FieldTree,
  type KubeadmFields,
  type KubeadmKind,
} from '../../design/model/kubeadm-fields.ts';

/** Fields that both documents for one host have with the same meaning. */
const shared = ['nodeRegistration', 'patches', 'timeouts'] as const;

/** Returns what was kept of a host's document, also if the host now gets the other one. */
export function ofHost(
  kind: 'InitConfiguration' | 'JoinConfiguration',
  kept: KubeadmFields | undefined,
): FieldTree {
  const own = kept?.[kind];
  if (own !== undefined) return own;
  const other = kept?.[kind === 'InitConfiguration' ? 'JoinConfiguration' : 'InitConfiguration'];
  return Object.fromEntries(
    shared.flatMap((key) => (other?.[key] === undefined ? [] : [[key, other[key]]])),
  );
}

/**
 * Merges the fields that an import kept into a document. They replace the usual values of the
 * bundle, but never what the design itself says. Lists get the items that they lack.
 */
export function withKeptFields(
  kind: KubeadmKind,
  written: YamlMapping,
  kept: FieldTree | undefined,
): YamlMapping {
  return kept === undefined ? written : mergedMapping(written, fieldsToKeep(kind, kept));
}

function mergedMapping(written: YamlMapping, kept: FieldTree): YamlMapping {
  const rest = new Map(Object.entries(kept));
  const entries = written.entries.map((entry): YamlEntry => {
    const value = rest.get(entry.key);
    rest.delete(entry.key);
    if (value === undefined) return entry;
    const merged = mergedValue(entry.value, value);
    // The comment explains the usual value.
    return merged === value ? { key: entry.key, value: plain(value) } : { ...entry, value: merged };
  });
  return new YamlMapping([
    ...entries,
    ...Array.from(rest, ([key, value]) => ({ key, value: plain(value) })),
  ]);
}

/** Returns `kept` itself if it replaces the written value. */
function mergedValue(written: YamlValue | undefined, kept: unknown): YamlValue | undefined {
  if (written === undefined) return kept as YamlValue;
  if (isList(written)) return Array.isArray(kept) ? mergedList(written, kept) : written;
  if (typeof written !== 'object' || written === null) {
    return typeof kept === 'object' ? written : (kept as YamlValue);
  }
  return isRecord(kept) ? mergedMapping(mappingOf(written), kept) : written;
}

/** An item with the same name replaces the written one. Addresses can be written differently. */
function mergedList(written: readonly YamlValue[], kept: readonly unknown[]): YamlValue[] {
  const ids = new Set(kept.map(idOf));
  return [...written.filter((item) => !ids.has(idOf(item))), ...kept.map(plain)];
}

function idOf(item: unknown): string {
  const name =
    item instanceof YamlMapping
      ? item.entries.find(({ key }) => key === 'name')?.value
      : isRecord(item)
        ? item['name']
        : undefined;
  if (typeof name === 'string') return `name ${name}`;
  return typeof item === 'string'
    ? (canonicalIp(item) ?? item.toLowerCase())
    : JSON.stringify(item);
}

function mappingOf(value: Exclude<YamlValue, null | boolean | number | string>): YamlMapping {
  return value instanceof YamlMapping
    ? value
    : new YamlMapping(Object.entries(value).map(([key, child]) => ({ key, value: child })));
}

function isList(value: YamlValue): value is readonly YamlValue[] {
  return Array.isArray(value);
}

/** Replaces what no file can contain. */
function plain(value: unknown): YamlValue {
  if (typeof value === 'string') return value.replaceAll(/\p{Cs}/gu, '\uFFFD');
  if (Array.isArray(value)) return value.map(plain);
  if (isRecord(value)) {
    return new YamlMapping(
      Object.entries(value).map(([key, child]) => ({
        key: String(plain(key)),
        value: plain(child),
      })),
    );
  }
  return typeof value === 'boolean' || Number.isFinite(value) ? (value as YamlValue) : null;
}
