/**
 * What all files of one host of k3s or RKE2 add up to. It reads config.yaml, then config.yaml.d in
 * alphabetical order, then its flags. Source: k3s-io/k3s, pkg/configfilearg/parser.go. The manuals
 * say that a flag replaces a list, but the parser adds to it.
 */
import { message, type Localized } from '../../../design/model/message.ts';
import type { ProgramOption } from '../../../design/model/topology.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import type { ClusterFact, ConfigNote, Fact, GivenConfig, HostFact, KeyValue } from '../facts.ts';
import { statedKeysIn, type StatedFile } from './stated-keys.ts';

const ignored: Localized = {
  en: 'this file was skipped. k3s and RKE2 read only config.yaml, and the .yaml and .yml files directly in config.yaml.d.',
};

/** Drops and names the files in config.yaml.d that no server reads, and the copies of config.yaml. */
export function withoutIgnoredConfigs(given: readonly GivenConfig[]): {
  readonly files: readonly GivenConfig[];
  readonly notes: readonly ConfigNote[];
} {
  const pathOf = ({ file }: GivenConfig): string => file.replaceAll('\\', '/');
  const paths = new Set(given.map(pathOf));
  const isIgnored = (each: GivenConfig): boolean => {
    const path = pathOf(each);
    // Without its original beside it, such a file can be a template or the only copy.
    const [, original = ''] = /^(.*\b(?:k3s|rke2)\/config\.yaml)[^/]+$/.exec(path) ?? [];
    return paths.has(original) || /(?:^|\/)config\.yaml\.d\/(?![^/]*\.ya?ml$)/i.test(path);
  };
  return {
    files: given.filter((each) => !isIgnored(each)),
    notes: given.filter(isIgnored).map(({ file }) => ({
      at: { file, line: 1 },
      message: message(ignored),
      isAlwaysShown: true,
    })),
  };
}

const rankOf = ({ file }: StatedFile): string =>
  /\.ya?ml$/i.test(file) ? (/config\.yaml\.d[/\\].*/.exec(file)?.[0] ?? '') : 'flags';

const byRank = (a: StatedFile, b: StatedFile): number =>
  Number(rankOf(a) > rankOf(b)) - Number(rankOf(a) < rankOf(b));

/** The keys with any number of entries. Source: `StringSliceFlag` in k3s-io/k3s, pkg/cli/cmds. */
const growingKeys = /-arg$|^(?:disable|tls-san|node-label|node-taint|airgap-extra-registry)$/;

/**
 * The files whose values of `key` count: the last one that sets it, and later ones that add to it
 * with `key+` or a flag.
 */
function filesInEffect<File extends StatedFile>(files: readonly File[], key: string): File[] {
  const stating = files
    .filter(({ file }) => !file.endsWith('first-start.yaml'))
    .filter(({ values }) => values.some(([[name]]) => name === key))
    .toSorted(byRank);
  const adds = (file: File): boolean =>
    rankOf(file) === 'flags' ? growingKeys.test(key) : file.appends?.includes(key) === true;
  const last = stating.findLastIndex((file) => !adds(file));
  return stating.slice(Math.max(last, 0));
}

export function keysInEffect(files: readonly StatedFile[]): KeyValue[] {
  const keys = new Set(files.flatMap(({ values }) => values.map(([[key = '']]) => key)));
  return [...keys].flatMap((key) => {
    const all = filesInEffect(files, key).flatMap(({ values }) => values);
    const own = all.filter(([[name]]) => name === key);
    return [...new Map(own.map((each) => [each[1], each])).values()];
  });
}

const listKeys = [
  ['apiServerOptions', 'kube-apiserver-arg'],
  ['controllerManagerOptions', 'kube-controller-manager-arg'],
  ['schedulerOptions', 'kube-scheduler-arg'],
] as const;

const valueKeys = [
  ['podSubnets', 'cluster-cidr'],
  ['serviceSubnets', 'service-cidr'],
  ['dnsDomain', 'cluster-domain'],
  ['apiServerPort', 'https-listen-port'],
  ['podNetwork', 'flannel-backend'],
  ['podNetwork', 'cni'],
  ['encryptSecrets', 'secrets-encryption'],
] as const;

/** The folder above `etc`, if the file is one that k3s or RKE2 reads there. */
export const rootOf = (file: string): string | undefined =>
  /^(.*?)(?:etc\/)?(?:rancher\/(?:k3s|rke2)\/config\.yaml|systemd\/system\/k3s\.service)/.exec(
    file.replaceAll('\\', '/'),
  )?.[1];

/**
 * Gives each file of a host the name and the flags from all its files, and no value that a later
 * file replaces.
 */
export function withSettingsInEffect(facts: readonly Fact[]): readonly Fact[] {
  const all = facts.flatMap((fact) =>
    fact.kind === 'cluster' ? statedKeysIn([fact]).map((stated) => ({ ...stated, fact })) : [],
  );
  const settled = new Map<Fact, ClusterFact>();
  const nodeNames = new Map<string, string>();
  for (const [root, files] of groupBy(all, ({ file }) => rootOf(file))) {
    // Files with the same path come from several hosts.
    const paths = new Set(files.map(({ file }) => file));
    if (root === undefined || files.length < 2 || paths.size < files.length) continue;
    const [nodeName] = filesInEffect(files, 'node-name').flatMap(({ fact }) => {
      const own = facts.find((each) => each.kind === 'machine' && each.at === fact.at);
      return own?.kind === 'machine' ? own.machine.names : [];
    });
    if (nodeName !== undefined) for (const path of paths) nodeNames.set(path, nodeName);
    const isReplaced = (file: (typeof files)[number], key: string): boolean =>
      file.values.some(([[name]]) => name === key) && !filesInEffect(files, key).includes(file);
    const lists = listKeys.flatMap(([list, key]) => {
      if (files.every(({ fact }) => fact.settings[list] === undefined)) return [];
      // The list also has flags that other keys imply, such as `audit-policy-file`.
      const flags = files
        .toSorted(byRank)
        .flatMap((file) =>
          (file.fact.settings[list] ?? []).filter(
            (flag) => !isReplaced(file, key) || !statesFlag(file, key, flag),
          ),
        );
      const unique = new Map(flags.map((each) => [`${each.name}=${each.value}`, each]));
      return [[list, [...unique.values()]] as const];
    });
    for (const file of files) {
      const settings = { ...file.fact.settings, ...Object.fromEntries(lists) };
      for (const [setting, key] of valueKeys) if (isReplaced(file, key)) delete settings[setting];
      settled.set(file.fact, { ...file.fact, settings });
    }
  }
  return facts.map((fact) => {
    const [own, name] = [settled.get(fact) ?? fact, nodeNames.get(fact.at.file)];
    return name === undefined ? own : withNodeName(own, name);
  });
}

/** A file without `node-name` is named after its folder, and would otherwise be a further host. */
function withNodeName(fact: Fact, name: string): Fact {
  const named = (host: HostFact): HostFact => ({
    ...host,
    machine: { ...host.machine, names: [...new Set([name, ...host.machine.names])] },
  });
  if (fact.kind === 'machine') return named(fact);
  if (fact.kind !== 'cluster' || fact.keys?.host === undefined) return fact;
  return { ...fact, keys: { ...fact.keys, host: named(fact.keys.host) } };
}

const statesFlag = ({ values }: StatedFile, key: string, { name }: ProgramOption): boolean =>
  values.some(([[each], flag]) => each === key && flag.split('=')[0] === name);
