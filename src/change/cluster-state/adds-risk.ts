import { nameOf } from '../../design/graph/name-of.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { Diagnostic } from '../../verdict/diagnostics/diagnostic.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { judgeProblems } from '../../verdict/judge/problems.ts';

/**
 * Whether a red `target` has a single point of failure that the cluster does not have yet. An element
 * that replaces one, such as the successor of a dead master, is not new. If the verdict names none,
 * the rules of the `risks` are compared instead.
 */
export function addsRisk(
  topology: Topology,
  target: TopologyIndex,
  risks: readonly Diagnostic[],
): boolean {
  const running = indexTopology({ ...topology, checks: { ...topology.checks, running: true } });
  const [before, after] = [fatalElements(running), fatalElements(target)];
  if (after.length === 0) {
    const { diagnostics, waived } = judgeProblems(running);
    const known = new Set([...diagnostics, ...waived].map(({ rule }) => rule));
    return risks.some(({ rule }) => !known.has(rule));
  }
  const remaining = new Set(
    [...target.elements.keys()].map((id) => describeElement(target, id).key),
  );
  const removed = before.filter(({ key }) => !remaining.has(key));
  const added = after.filter(({ key }) => !before.some((each) => each.key === key));
  const countOf = (all: typeof added, kind: string): number =>
    all.filter((each) => each.kind === kind).length;
  return added.some(({ kind }) => countOf(added, kind) > countOf(removed, kind));
}

function fatalElements(index: TopologyIndex) {
  return judge(index).fatal.map((id) => describeElement(index, id));
}

/** Identifies an element by kind and name, because an import and a drawing have different IDs. */
function describeElement(index: TopologyIndex, id: string) {
  const element = index.elements.get(id);
  const kind = element !== undefined && 'kind' in element ? String(element.kind) : 'host';
  return { kind, key: `${kind} ${nameOf(index, id)}` };
}
