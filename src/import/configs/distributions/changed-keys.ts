/**
 * Finds what an export would change in the imported files of k3s, RKE2, Talos or k0s. It exports the
 * design, reads the result with the same readers, and compares all keys. So a key that no reader
 * knows cannot be lost in silence.
 */
import { buildDistributionFiles } from '../../../bundle/bundle.ts';
import { distributions } from '../../../bundle/distribution-configs/distributions.ts';
import { talosPatches } from '../../../bundle/distribution-configs/talos.ts';
import { completeDesign } from '../../../bundle/draft/complete-design.ts';
import { isDistribution } from '../../../design/model/control-plane/installer.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { limits } from '../../../design/model/topology.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { buildSite, type SiteHost } from '../../../design/site/site.ts';
import { plainText } from '../../../format/text.ts';
import type { ImportedDesign } from '../../importer.ts';
import { withLeftOut } from '../../left-out.ts';
import type { Fact, StatedKeys, KeyValue } from '../facts.ts';
import { isLoopback, shortName } from '../text/address-port.ts';
import { hostListReader } from './host-lists.ts';
import { rancherReader } from './rancher.ts';
import { isNoProxy } from './stated-keys.ts';
import { talosReader } from './talos.ts';
import { keysOfAccess, usualKeysOf } from './usual-keys.ts';

const alsoChanged: Localized = {
  en: 'An export would drop, change or add {keys}. Check that before you use its files on this cluster.',
};

const readers = {
  k3s: rancherReader,
  rke2: rancherReader,
  talos: talosReader,
  k0s: hostListReader,
};

type Stated = StatedKeys & { readonly file: string };

interface Change {
  readonly name: string;
  /** The file whose setting is lost. Undefined for an added value, or one of `keysOfAccess`. */
  readonly lostIn?: string | undefined;
}

/** Stores the names of the keys in `checks.changedKeys`. A lost setting makes the import incomplete. */
export function withChangedKeys(design: ImportedDesign, facts: readonly Fact[]): ImportedDesign {
  const { topology } = design;
  const { installer: id } = topology.cluster;
  if (!isDistribution(id)) return design;
  const stated = statedKeysIn(facts.filter((fact) => readerOfFact(fact) === readers[id]));
  const { index } = completeDesign(topology);
  const files = new Map(buildDistributionFiles(index).map(({ path, content }) => [path, content]));
  const { hosts } = buildSite(index);
  const nodes = hosts.filter((at) => files.has(distributions[id].fileOf(at)));
  const hostOf = hostFinder(hosts);
  // The file of a host that the import has left out says nothing about the others.
  const byHost = groupBy(
    stated,
    (each) => hostOf(each) ?? (each.host?.machine.addresses.length ? 'left out' : 'any'),
  );
  const usual = usualKeysOf(id, topology.cluster);
  const known = new Set(hosts.flatMap(({ name, addresses }) => [name, ...addresses]));
  const changes = [...groupBy(nodes, distributions[id].fileOf)].flatMap(([path, [at]]) => {
    const isMaster = (at.controlPlane ?? at.etcd) !== undefined;
    const shared = (byHost.get('any') ?? []).filter(
      ({ host }) => !host?.roles.length || host.roles.includes('worker') !== isMaster,
    );
    const before = [...(byHost.get(at) ?? []), ...shared];
    if (before.length === 0) return [];
    const patches = [talosPatches.all, ...(isMaster ? [talosPatches.masters] : [])];
    const after = [...patches, path].flatMap((file) => {
      const reading = files.has(file) && readers[id].read(files.get(file) ?? '', file);
      return reading && reading.ok ? statedKeysIn(reading.facts) : [];
    });
    return changesBetween(before, after, usual, known);
  });
  // Without an export, no key is known to survive the edits that make one possible.
  const unchecked = nodes.length > 0 ? [] : changesBetween(stated, [], usual, known);
  const changedKeys = [...new Set([...changes, ...unchecked].map(({ name }) => name))];
  if (changedKeys.length === 0) return design;
  const lost = groupBy(changes, ({ name, lostIn }) => (lostIn === undefined ? undefined : name));
  const keys = nodes.length === 0 ? [] : changedKeys.filter((name) => !lost.has(name));
  const notes = keys.length === 0 ? [] : [message(alsoChanged, { keys })];
  const checks = { ...topology.checks, changedKeys: changedKeys.slice(0, limits.listEntries) };
  return {
    ...design,
    topology: withLeftOut(
      { ...topology, checks },
      Array.from(lost, ([about, [{ lostIn = '' }]]) => ({ kind: 'export', place: lostIn, about })),
    ),
    notes: [...design.notes, ...notes],
    guesses: [...(design.guesses ?? []), ...notes],
  };
}

function readerOfFact(fact: Fact) {
  const id = fact.kind === 'cluster' ? fact.settings.installer : undefined;
  return isDistribution(id) ? readers[id] : undefined;
}

const statedKeysIn = (facts: readonly Fact[]): Stated[] =>
  facts.flatMap((fact) =>
    fact.kind === 'cluster' && fact.keys ? { ...fact.keys, file: fact.at.file } : [],
  );

function hostFinder(hosts: readonly SiteHost[]): (stated: Stated) => SiteHost | undefined {
  const byClue = new Map(
    hosts.flatMap((at) =>
      [shortName(at.host.name), ...at.addresses].map((clue) => [clue, at] as const),
    ),
  );
  return ({ host }) => {
    const { addresses = [], names = [] } = host?.machine ?? {};
    return [...addresses, ...names.map(shortName)].flatMap((clue) => byClue.get(clue) ?? [])[0];
  };
}

/**
 * Compares the files of one host.
 * @param usual the values that apply where no file has the key
 * @param known the names and addresses of the design's hosts
 */
function changesBetween(
  before: readonly Stated[],
  after: readonly Stated[],
  usual: readonly KeyValue[],
  known: ReadonlySet<string>,
): Change[] {
  const written = after.flatMap(({ values }) => values);
  const had = lookupOf(
    before.flatMap(({ values }) => values),
    usual,
  );
  const has = lookupOf(written, usual);
  const branches = new Set(
    [...usual, ...written].flatMap(([path]) => path.map((_, at) => idOf(path.slice(0, at + 1)))),
  );
  // Names a section that the export lacks as a whole, and not each key in it.
  const nameOf = (path: readonly string[]): string => {
    const end = path.findIndex((_, at) => !branches.has(idOf(path.slice(0, at + 1))));
    return printedName(path.slice(0, end < 0 ? undefined : end + 1));
  };
  const lost = before.flatMap(({ values, file, staysOnHost, hasOtherForm }) =>
    (staysOnHost ? [] : values.filter((each) => !has(each))).map(([path, value]) => {
      const key = path.join('.');
      const isOwnName =
        /(?:-san|sans|^advertise-address)$/i.test(key) && (known.has(value) || isLoopback(value));
      return {
        name: hasOtherForm ? printedName(path.slice(0, 2)) : nameOf(path),
        lostIn: isOwnName || keysOfAccess.test(key) ? undefined : file,
      };
    }),
  );
  // Only the cluster's own addresses are added to `no_proxy`.
  const added = before.some(({ hasOtherForm }) => hasOtherForm)
    ? []
    : written.filter((each) => !had(each) && !isNoProxy(each[0]));
  return [...lost, ...added.map(([path]) => ({ name: nameOf(path) }))];
}

const printedName = (path: readonly string[]): string => plainText(path.join('.')).slice(0, 100);

const idOf = (path: readonly string[]): string => JSON.stringify(path);

function lookupOf(values: readonly KeyValue[], usual: readonly KeyValue[]) {
  const keys = new Set(values.map(([path]) => idOf(path)));
  const all = [...values, ...usual.filter(([path]) => !keys.has(idOf(path)))];
  const entries = new Set(all.map((each) => JSON.stringify(each)));
  return (entry: KeyValue): boolean => entries.has(JSON.stringify(entry));
}
