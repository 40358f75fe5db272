import type { DesignDraft } from '../../design/commands/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hasFault, type Fault } from '../../design/model/faults.ts';
import type { UnknownFact } from '../../design/model/unknown.ts';
import { answers, type Definition } from './definition.ts';

/** Whether a host runs, although a list lacks it, or calls it not ready or off. */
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
  const set = (all: readonly Fault[]) => (draft: DesignDraft) =>
    draft.patch('hosts', element, { faults: all.length === 0 ? undefined : all });
  return {
    question: { en: 'Is “{name}” still running?' },
    condition: { en: '“{name}” is still running' },
    data: { name },
    // An API server gave the list, so the masters cannot all be down.
    isLikely:
      kind === 'host-down' &&
      index.controlPlanes.every((each) => hasFault(index.hosts.get(each.host) ?? {}, 'not-ready')),
    yes: [answers.itRuns, set(others)],
    no: [label, set([...others, ...open.map((each) => ({ ...each, kind }))])],
  };
}
