import { message, type Message } from '../message.ts';
import { withoutPrivateValues } from '../provenance/private-values.ts';
import type { Topology } from '../topology.ts';
import { memoizeWeak } from '../utils/memoize.ts';
import { secretMask } from './secret-patterns.ts';
import { findSecrets, isNameValuePair, maskSecrets, quotedPathText } from './secrets.ts';

/**
 * The design with `***` for each secret and without its private values, but with the same verdict.
 * Every export, link, picture and document is made from it. A design with neither is returned as it is.
 */
export const publishableDesign = memoizeWeak((topology: Topology): Topology =>
  maskSecrets(withoutPrivateValues(topology)),
);

const masked = {
  en: 'In the shared design, the {count|secret|secrets} at {places} {count|was|were} replaced with ***. Your own design is unchanged.',
};

/** Says where a design that is passed on lacks a secret. Empty for a design without secrets. */
export function maskedSecretNotes(topology: Topology): Message[] {
  const places = [...new Set(findSecrets(topology).map(({ path }) => quotedPathText(path)))];
  return places.length === 0 ? [] : [message(masked, { places, count: places.length })];
}

/**
 * Both designs as they are to be compared. If one has no secret, it can be an export of the other, so
 * a masked secret is no difference.
 */
export function comparableDesigns(a: Topology, b: Topology): [Topology, Topology] {
  const [first, second] = [publishableDesign(a), publishableDesign(b)];
  return first === a || second === b ? [first, second] : [a, b];
}

/** A flag or a field of kubeadm whose value has a secret, or `***` in its place. */
export interface SecretSetting {
  /** The name of the flag, or the path of the field. */
  readonly name: string;
  readonly path: readonly (string | number)[];
}

/**
 * The publishable design without its {@link SecretSetting}s, and the list of these. Config files are
 * written from it, because a program would take `***` for the value.
 */
export const splitSecretSettings = memoizeWeak((design: Topology) => {
  const topology = publishableDesign(design);
  const dropped: SecretSetting[] = [];
  const keep = <Value>(value: Value, ...path: SecretSetting['path']): Value =>
    withoutMaskedValues(value, path, dropped) as Value;
  const keepIn = <Owner extends object>(
    owner: Owner,
    keys: readonly (keyof Owner & string)[],
    ...path: SecretSetting['path']
  ): Owner =>
    keys.reduce(
      (left, key) =>
        isMasked(owner[key]) ? { ...left, [key]: keep(owner[key], ...path, key) } : left,
      owner,
    );
  const rest: Topology = {
    ...topology,
    cluster: keepIn(topology.cluster, clusterKeys, 'cluster'),
    hosts: topology.hosts.map((each, at) => keepIn(each, ['kubeadm'], 'hosts', at)),
    etcdClusters: topology.etcdClusters.map((each, at) =>
      keepIn(each, ['options'], 'etcdClusters', at),
    ),
  };
  return { rest: dropped.length === 0 ? topology : rest, dropped };
});

const clusterKeys = [
  'apiServerOptions',
  'controllerManagerOptions',
  'schedulerOptions',
  'kubeadm',
] as const;

const isMasked = (value: unknown): boolean => JSON.stringify(value ?? '').includes(secretMask);

/** Removes the flags and texts with `***` from a list or an object, and adds them to `dropped`. */
function withoutMaskedValues(
  value: unknown,
  path: SecretSetting['path'],
  dropped: SecretSetting[],
): unknown {
  if (typeof value !== 'object' || value === null || !isMasked(value)) return value;
  const isList = Array.isArray(value);
  const left = Object.entries(value).flatMap(([key, child]: [string, unknown]) => {
    const inside = [...path, isList ? Number(key) : key];
    const isFlag = isNameValuePair(child);
    if (!(isFlag || typeof child === 'string') || !isMasked(child))
      return [[key, withoutMaskedValues(child, inside, dropped)] as const];
    dropped.push({ name: isFlag ? child.name : quotedPathText(inside), path: inside });
    return [];
  });
  return isList ? left.map(([, child]) => child) : Object.fromEntries(left);
}

/** The names of the {@link SecretSetting}s of designs, each once. */
export function secretSettingNames(...designs: readonly Topology[]): string[] {
  const all = designs.flatMap((design) => splitSecretSettings(design).dropped);
  return [...new Set(all.map(({ name }) => name))];
}
