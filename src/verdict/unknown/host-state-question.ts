import type { DesignDraft } from '../../design/commands/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hasFault, type Fault } from '../../design/model/provenance/faults.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { message } from '../../design/model/message.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { answers, type Definition } from './definition.ts';

/**
 * Asks whether a host still runs, although an imported list omits it or shows it as not ready or
 * off.
 */
export function hostStateQuestion(
  index: TopologyIndex,
  { element = '' }: UnknownFact,
): Definition | undefined {
  const host = index.hosts.get(element);
  if (host === undefined) return undefined;
  const { faults = [], name } = host;
  const open = faults.filter(({ kind }) =>
    ['not-a-node', 'not-ready', 'listed-off'].includes(kind),
  );
  const others = faults.filter((each) => !open.includes(each));
  const [label, kind] = hasFault(host, 'not-a-node')
    ? ([answers.itWasDeleted, 'deleted-node'] as const)
    : ([answers.itIsDown, 'host-down'] as const);
  const setFaults = (all: readonly Fault[]) => (draft: DesignDraft) =>
    draft.patch('hosts', element, { faults: all.length === 0 ? undefined : all });
  // Offers to remove all powered-off hosts at once, because a VM list also has templates and old
  // copies.
  const off = index.topology.hosts.filter((each) => hasFault(each, 'listed-off'));
  const names = joinWithAnd(off.map((each) => each.name));
  return {
    question: { en: 'Is “{name}” still running?' },
    condition: { en: '“{name}” is still running' },
    data: { name },
    // If all masters are NotReady, they probably still run, because an API server returned the node
    // list.
    isLikely:
      kind === 'host-down' &&
      index.controlPlanes.every((each) => hasFault(index.hosts.get(each.host) ?? {}, 'not-ready')),
    yes: [answers.itRuns, setFaults(others)],
    no: [label, setFaults([...others, ...open.map((each) => ({ ...each, kind }))])],
    further: () =>
      off.includes(host)
        ? [
            [
              message({ en: 'Remove {names}' }, { names }),
              (draft) => draft.run({ type: 'remove', ids: off.map(({ id }) => id) }),
              'remove',
            ],
          ]
        : [],
  };
}
