import { withoutExampleAddresses } from './examples.ts';
import { installerOf, isDistribution } from './installer.ts';
import { localizedTexts } from './message.ts';
import { memoizeWeak } from './memoize.ts';
import type { ElementCollection, Topology } from './topology.ts';

/** Something about a design that no file and no person has said. */
export interface UnknownFact {
  readonly fact: FactId;
  /** Absent if the fact is about the whole design. */
  readonly element?: string | undefined;
  /** Only for {@link cellFacts}. */
  readonly column?: string | undefined;
  readonly cell?: string | undefined;
}

/** Names of the facts in a list. `{name}` is the element. */
export const factNames = localizedTexts({
  'kubernetes-version': 'Kubernetes version',
  'pod-network': 'pod network',
  'service-network': 'service network',
  endpoint: 'API endpoint',
  zones: 'zones',
  location: 'location of “{name}”',
  'same-location': 'whether “{name}” is a separate location',
  column: 'meaning of a column of the list',
  'merged-cells': 'whether the list has merged cells',
  'in-service': 'whether all listed hosts are in service',
  storage: 'storage of “{name}”',
  'load-balancers': 'further load balancers',
  masters: 'further masters',
  address: 'address of “{name}”',
  'vip-address': { en: 'address of “{name}”' },
  'etcd-placement': 'where etcd runs',
  'etcd-version': 'version of “{name}”',
  'etcd-quota': 'quota of “{name}”',
  backup: 'backup of “{name}”',
  'certificate-lifetime': 'certificate lifetime of “{name}”',
  subnet: 'subnet of “{name}”',
  'health-check': 'health check of “{name}”',
  'check-user': 'user of the health check of “{name}”',
  'nonlocal-bind': 'ip_nonlocal_bind for “{name}”',
  'master-access': 'how masters reach “{name}”',
  founder: 'whether the servers form one cluster',
  joined: 'whether all servers have joined',
  routes: 'routes to “{name}”',
  'node-address': 'whether the workers use “{name}”',
  'device-zones': 'zones of the devices of “{name}”',
  'site-failover': 'how the address of “{name}” moves',
  'movable-address': 'whether the provider lets an address move',
  'host-state': 'state of “{name}”',
  'balancer-zones': 'zones of “{name}”',
  port: 'port of “{name}”',
  'file-limit': 'open file limit of “{name}”',
  settings: 'some settings of “{name}”',
  invented: 'program of “{name}”',
  'other-files': 'config files that were not imported',
  'kubernetes-release': 'Kubernetes {version} (Quorate knows Kubernetes up to {newest})',
  'etcd-release': 'etcd {version} of “{name}” (Quorate knows etcd up to {newest})',
});

export type FactId = keyof typeof factNames;

/**
 * Facts that the files put in doubt, as a node that is not ready does. That is a problem whatever
 * is true, so rules report it.
 */
export const contradictions: ReadonlySet<FactId> = new Set<FactId>(['host-state']);

/**
 * Facts about how the hosts were prepared, which no config file shows. Each matters only while the
 * design has the problem that depends on it.
 */
export const preparations: ReadonlySet<FactId> = new Set<FactId>([
  'check-user',
  'nonlocal-bind',
  'master-access',
]);

/**
 * Cells of a list whose meaning is open, with one entry for each host. Quorate asks about them only
 * while an answer would change the verdict.
 */
export const cellFacts: readonly FactId[] = ['merged-cells', 'in-service', 'column'];

export const isAboutCells = ({ fact }: { readonly fact: string }): boolean =>
  cellFacts.some((each) => each === fact);

/** What a list of hosts can leave open. For all else, Quorate chooses as in any drawing. */
export const layerFacts: readonly FactId[] = [
  'etcd-placement',
  'load-balancers',
  'masters',
  'zones',
  ...cellFacts,
];

interface Place {
  readonly list: 'cluster' | ElementCollection;
  /** The properties that say it. One is enough. */
  readonly properties: readonly string[];
  /** What the design has instead of an assumed value, for those who may read only facts. */
  readonly absent?: '' | readonly [];
}

/** The facts that are a property. The others follow from the elements of the design. */
const places: Readonly<Partial<Record<FactId, Place>>> = {
  'kubernetes-version': { list: 'cluster', properties: ['kubernetesVersion'], absent: '' },
  'pod-network': { list: 'cluster', properties: ['podSubnets'], absent: [] },
  'service-network': { list: 'cluster', properties: ['serviceSubnets'], absent: [] },
  endpoint: { list: 'cluster', properties: ['endpoint'], absent: '' },
  address: { list: 'hosts', properties: ['addresses'] },
  'vip-address': { list: 'endpoints', properties: ['address'] },
  'balancer-zones': { list: 'endpoints', properties: ['zones'] },
  port: { list: 'components', properties: ['port'] },
  'file-limit': { list: 'components', properties: ['fileLimit'] },
  'etcd-version': { list: 'etcdClusters', properties: ['version'], absent: '' },
  'etcd-quota': { list: 'etcdClusters', properties: ['quotaBackendBytes'] },
  backup: { list: 'etcdClusters', properties: ['backupTarget'] },
  'certificate-lifetime': {
    list: 'etcdClusters',
    properties: ['certificateDays', 'certificateRenewal'],
  },
};

/** The property that says a fact, to ask for it. */
export function placeOfFact({ fact }: UnknownFact): Place | undefined {
  return places[fact];
}

/** The facts that the design lists as unknown. Newer versions of Quorate may list others. */
export function listedUnknown({ checks }: Topology): readonly UnknownFact[] {
  return (checks.unknown ?? []).filter((each): each is typeof each & UnknownFact =>
    Object.hasOwn(factNames, each.fact),
  );
}

type Values = Readonly<Record<string, unknown>>;

function ownerOf(topology: Topology, { list }: Place, element: string | undefined): Values {
  if (list === 'cluster') return topology.cluster;
  return (byId(topology[list]).get(element ?? '') ?? {}) as Values;
}

/** A design can lack the addresses of thousands of hosts. */
const byId = memoizeWeak(
  (elements: readonly { readonly id: string }[]) =>
    new Map(elements.map((each) => [each.id, each])),
);

/** Facts that follow from the number of these parts. */
const parts: Readonly<Partial<Record<FactId, (topology: Topology) => readonly unknown[]>>> = {
  zones: ({ hosts }) => hosts.filter(({ failureDomain }) => failureDomain !== undefined),
  masters: ({ components }) => components.filter(({ kind }) => kind === 'control-plane'),
  'load-balancers': ({ components, endpoints }) => [
    ...components.filter(({ kind }) => kind === 'load-balancer'),
    ...endpoints,
  ],
  // Moving etcd to its own hosts adds none, but says it, too.
  'etcd-placement': ({ etcdClusters }) => [
    ...etcdClusters,
    ...etcdClusters.filter(({ placement }) => placement === 'external'),
  ],
};

export function isUnknown(topology: Topology, fact: FactId): boolean {
  return listedUnknown(topology).some((each) => each.fact === fact);
}

/** Returns the fact if the design lists it as unknown, for `Problem.assumes`. */
export function ifUnknown(
  topology: Topology,
  fact: FactId,
  element: string,
): UnknownFact | undefined {
  const isListed = (topology.checks.unknown ?? []).some(
    (each) => each.fact === fact && each.element === element,
  );
  return isListed ? { fact, element } : undefined;
}

/** Whether a design says something about a fact that it did not say before an edit. */
export function isSaidSince(before: Topology, after: Topology, unknown: UnknownFact): boolean {
  const partsOf = parts[unknown.fact];
  if (partsOf !== undefined) return partsOf(after).length > partsOf(before).length;
  const value = valueOfFact(after, unknown);
  return value !== undefined && value !== valueOfFact(before, unknown);
}

/** The properties that say a fact, as text. Undefined if they are empty. */
export function valueOfFact(topology: Topology, unknown: UnknownFact): string | undefined {
  const said = saidProperties(topology, unknown);
  return said.length === 0 ? undefined : JSON.stringify(said);
}

/** The properties that have a value, which may be an assumed one. */
export function saidProperties(
  topology: Topology,
  { fact, element }: UnknownFact,
): readonly (readonly [property: string, value: unknown])[] {
  const place = places[fact];
  const owner = place === undefined ? {} : ownerOf(topology, place, element);
  return (place?.properties ?? []).flatMap((property) => {
    const value = owner[property];
    return value === undefined || String(value) === '' ? [] : [[property, value] as const];
  });
}

/**
 * The design with only what somebody has said: without examples and assumed values.
 * Whoever reads it cannot take an assumed value for a fact.
 */
export function withoutAssumedValues(topology: Topology): Topology {
  let stated = withoutExampleAddresses(topology);
  for (const { fact, element } of listedUnknown(topology)) {
    const { list, properties = [], absent } = places[fact] ?? {};
    if (list === undefined || absent === undefined) continue;
    const values = Object.fromEntries(properties.map((property) => [property, absent]));
    stated =
      list === 'cluster'
        ? { ...stated, cluster: { ...stated.cluster, ...values } }
        : {
            ...stated,
            [list]: stated[list].map((each) =>
              each.id === element ? { ...each, ...values } : each,
            ),
          };
  }
  return stated;
}

/** Equal for the same fact about the same element. */
export function factKey({ fact, element = '' }: UnknownFact): string {
  return `${fact} ${element}`;
}

/** Whether the design describes a running cluster, which the exported files did not set up. */
export function isImportedDesign(topology: Topology): boolean {
  return topology.checks.runningVersion !== undefined || isUnknown(topology, 'kubernetes-version');
}

/**
 * Whether the installer confirms the etcd that was assumed on the masters. A running k3s can have
 * another datastore, so an imported design keeps the question unless the installer has no other way.
 */
export function isDecidedByInstaller(topology: Topology, { fact }: UnknownFact): boolean {
  const { cluster, etcdClusters } = topology;
  if (fact !== 'etcd-placement' || etcdClusters[0]?.placement !== 'stacked') return false;
  return isImportedDesign(topology)
    ? installerOf(cluster).hasOnlyStackedEtcd === true
    : isDistribution(cluster.installer);
}
