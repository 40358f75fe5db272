/**
 * An option brings back the hosts and settings that it last had, and undoes no later edit. Without
 * such an edit, the earlier design is restored. Otherwise the ordinary switch runs, and the parts that
 * it adds or resets get their values from the undo history.
 */
import { DesignDraft } from '../../design/commands/draft.ts';
import type { FrontKind } from '../../design/commands/layers/front.ts';
import { withFollowingNames } from '../../design/graph/host-names.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { usesOwnMembers } from '../../design/graph/witness.ts';
import { verbatim } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { optionOf, type Chooser } from './choosers.ts';
import { propertySwitchCommands } from './property-switch.ts';
import { lastDeparture, type Departure, type FindDeparture } from './departure.ts';
import { recallChecks } from './recall-checks.ts';
import { recallExternalEtcd } from './recall-etcd.ts';
import { recallFront } from './recall-front.ts';
import { recallLostHosts } from './recall-lost-hosts.ts';
import { recallSettings } from './recall-settings.ts';
import { canRecallWitness, recallEtcdLinks, recallWitness } from './recall-witness.ts';
import { switchFront, type FrontVariant } from './switch-front.ts';

export interface PlannedSwitch {
  readonly draft: DesignDraft;
  /** The design that last had this option, if the undo history has one. */
  readonly earlier: Departure | undefined;
  /** The returning hosts that get a new suggestion for their name or address. */
  readonly outdated: readonly string[];
}

/**
 * Plans the switch that `edit` makes.
 *
 * An earlier option’s hosts and settings come from the undo history, because removed hosts that
 * were stored in the design would travel unseen in links and zips.
 *
 * @param past the designs of the undo history, oldest first
 */
export function planSwitch(
  index: TopologyIndex,
  past: readonly Topology[],
  chooser: Chooser,
  edit: (draft: DesignDraft) => void,
): PlannedSwitch {
  const ordinary = new DesignDraft(index);
  edit(ordinary);
  const wanted = optionOf[chooser](ordinary.index);
  const plain = { draft: ordinary, earlier: undefined, outdated: [] };
  const isSwitch = !ordinary.refused && wanted !== undefined && wanted !== optionOf[chooser](index);
  if (!isSwitch || past.length === 0) return plain;
  const last: FindDeparture = (has) => lastDeparture(past, index, chooser, has);
  const earlier = last(
    (each) =>
      optionOf[chooser](each) === wanted &&
      (wanted !== 'cloud' || isSameCloud(each.topology, ordinary.index.topology)),
  );
  const draft = new DesignDraft(index);
  if (earlier && isOnlySwitched(earlier, past, chooser)) {
    draft.run({ type: 'restore-version', topology: earlier.left.topology, label: verbatim('') });
    return { draft, earlier, outdated: [] };
  }

  let outdated: readonly string[] = [];
  if (chooser === 'front') outdated = recallFront(draft, ordinary, earlier, last, edit);
  else if (chooser === 'placement' && earlier && canRecallWitness(earlier))
    outdated = recallWitness(draft, earlier);
  else if (wanted === 'external' && earlier) outdated = recallExternalEtcd(draft, earlier, edit);
  else for (const command of ordinary.commands ?? []) draft.run(command);
  recallLostHosts(draft, index, past);
  if (earlier) {
    // Another installer has linked the masters to all members.
    if (
      chooser === 'installer' &&
      usesOwnMembers(earlier.left) &&
      optionOf.placement(draft.index) === 'witness'
    )
      recallEtcdLinks(draft, earlier.left);
    recallSettings(draft, earlier, chooser);
    recallChecks(draft, earlier);
  }
  return draft.refused ? plain : { draft, earlier, outdated };
}

/** Compares both fields that name the cloud, because they can differ in a stored design. */
const isSameCloud = (one: Topology, other: Topology): boolean =>
  one.cluster.environment === other.cluster.environment ||
  one.endpoints[0]?.['provider'] === other.endpoints[0]?.['provider'];

/**
 * For the design after a step, whether that step was only a switch of each chooser. A replay plans
 * earlier switches too, so without this cache each further switch would double the work.
 */
const knownSwitches = memoizeWeak((_after: Topology) => new Map<Chooser, boolean>());

/**
 * Whether making each switch since again gives the same design. A repair or a pasted list can switch
 * the chooser too, but changes more.
 */
function isOnlySwitched(
  { left, since, edits }: Departure,
  past: readonly Topology[],
  chooser: Chooser,
): boolean {
  const isReplayed = (after: TopologyIndex, at: number): boolean => {
    const before = since[at - 1] ?? left;
    const earlier = past.slice(0, past.length - since.length + at);
    const known = knownSwitches(after.topology);
    const gives = (edit: (draft: DesignDraft) => void): boolean => {
      const { topology } = planSwitch(before, earlier, chooser, edit).draft.index;
      return [topology, withFollowingNames(before.topology, topology)].some((each) =>
        sameValue(each, after.topology),
      );
    };
    if (!known.has(chooser)) known.set(chooser, switchesTo(after, chooser).some(gives));
    return known.get(chooser)!;
  };
  return edits.length === 0 && since.every(isReplayed);
}

/** The ways in which the page reaches the option that `index` has. */
function switchesTo(index: TopologyIndex, chooser: Chooser): ((draft: DesignDraft) => void)[] {
  const [option = ''] = optionOf[chooser](index)!.split(' ');
  const [clusters, cloud] = [[...index.clusters.keys()], index.topology.endpoints[0]?.['provider']];
  if (chooser !== 'front')
    return [
      (draft) =>
        propertySwitchCommands(draft.index, chooser, option, clusters).forEach((each) =>
          draft.run(each),
        ),
    ];
  const via = index.loadBalancers.length > 0 ? 'dns' : 'dnsMasters';
  return [{}, option === 'cloud' ? { cloud } : { via }].map(
    (variant) => (draft) => switchFront(draft, option as FrontKind, variant as FrontVariant),
  );
}
