/**
 * This file gives back the settings that a switch has reset, unless the user has set them since.
 * For example, RKE2 changes the health check to TCP, and switching back to kubeadm restores `/readyz`.
 */
import { adaptToInstaller } from '../../design/commands/after-edit/adapt-to-installer.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { verbatim } from '../../design/model/message.ts';
import { ipFamily } from '../../design/model/network/ip.ts';
import { isExampleName } from '../../design/model/provenance/placeholders.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { Fields } from '../../design/model/utils/is-record.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import type { Chooser } from './choosers.ts';
import { isEdited, type Departure } from './departure.ts';

/** The settings that each chooser resets, in the cluster or in an element that stays. */
const resetSettings: Readonly<Record<Chooser, readonly string[]>> = {
  installer: [
    'kubernetesVersion',
    'apiServerPort',
    'healthCheck',
    'heartbeatInterval',
    'electionTimeout',
  ],
  front: ['environment', 'endpoint'],
  environment: ['zones', 'targetType'],
  placement: ['certificateDays'],
  software: ['healthCheck'],
};

export const withoutFields = (fields: Fields, names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

/** The patch that gives `now` the settings of `old`, and clears the others. */
export const patchToEarlier = (now: Fields, old: Fields, except: readonly string[]): Fields =>
  withoutFields(
    Object.fromEntries(Object.keys({ ...now, ...old }).map((name) => [name, old[name]])),
    ['id', 'kind', 'host', 'placeholders', ...except],
  );

/** The design that was left, with health checks that the installer of `now` supports. */
export const adaptedDesign = ({ left: { topology } }: Departure, now: TopologyIndex): Topology =>
  adaptToInstaller(topology.cluster, {
    ...topology,
    cluster: { ...topology.cluster, installer: now.topology.cluster.installer },
  });

export function recallSettings(draft: DesignDraft, departure: Departure, chooser: Chooser): void {
  const earlier = adaptedDesign(departure, draft.index);
  // A stored `provider` can differ from the environment, but a patch of one would change the other.
  const outsideOf = ({ topology }: TopologyIndex) => [topology.endpoints, topology.failureDomains];
  if (chooser === 'environment' && !isEdited(departure, outsideOf)) {
    const topology = { ...draft.index.topology, endpoints: earlier.endpoints };
    draft.run({ type: 'restore-version', topology, label: verbatim('') });
  }
  const patchesFor = (ownerIn: (design: Topology) => Fields | undefined): Fields[] => {
    const [old, now] = [ownerIn(earlier), ownerIn(draft.index.topology)];
    // Setting an equal value would answer an open question.
    const differing = resetSettings[chooser].filter(
      (name) => old && !sameValue(old[name], now?.[name]),
    );
    return differing.flatMap((name) => {
      // A health check depends on the software, and a list of zones on the design's locations.
      const read = ({ topology }: TopologyIndex): unknown[] => [
        ownerIn(topology)?.[name],
        ownerIn(topology)?.['software'],
        name === 'zones' && topology.failureDomains.map(({ id }) => id),
      ];
      const returns = !isEdited(departure, read) && mayReturn(name, departure, draft.index);
      return returns ? [{ [name]: old?.[name] }] : [];
    });
  };
  for (const patch of patchesFor(({ cluster }) => cluster))
    draft.run({ type: 'update-settings', part: 'cluster', patch });
  const {
    loadBalancers: components,
    topology: { endpoints, etcdClusters },
  } = draft.index;
  for (const [list, elements] of [
    ['components', components],
    ['endpoints', endpoints],
    ['etcdClusters', etcdClusters],
  ] as const)
    for (const { id } of elements)
      for (const patch of patchesFor((design) => design[list].find((each) => each.id === id)))
        draft.patch(list, id, patch);
}

function mayReturn(name: string, { left, present }: Departure, now: TopologyIndex): boolean {
  const { cluster, endpoints } = now.topology;
  // A cloud load balancer sets the environment.
  if (name === 'environment') return endpoints[0]?.kind !== 'cloud-lb';
  if (name !== 'endpoint') return true;
  // A switch moves the DNS name of an appliance to `cluster.endpoint`, which is then its only place.
  const hasAsAddress = ({ topology }: TopologyIndex): boolean =>
    topology.endpoints[0]?.['address'] === cluster.endpoint;
  const isOnlyPlace = cluster.endpoint !== '' && [left, present].some(hasAsAddress);
  // An IP address may be outdated.
  return (
    ipFamily(left.topology.cluster.endpoint) === undefined &&
    (!isOnlyPlace || hasAsAddress(now) || isExampleName(cluster.endpoint))
  );
}
