import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import { candidatesOf, readAnyFile, type ReadingOptions } from '../../import/open/read-any-file.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { printedVerdict } from '../verdict/printed-verdict.ts';

/** The first candidate in a text, read as every command reads a file. */
export async function openText(
  text: string,
  name = 'page.md',
  options?: ReadingOptions,
): Promise<ImportCandidate> {
  const bytes = new TextEncoder().encode(text);
  const reading = await readAnyFile(bytes, name, options);
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return (await candidatesOf(reading, name))[0]!;
}

/** The design after the user has confirmed the reading of its diagram, but no other mark. */
export function withDrawingConfirmed(topology: Topology): Topology {
  const { leftOut: all = [], ...checks } = topology.checks;
  const leftOut = all.filter(({ kind }) => kind !== 'guessed-drawing' && kind !== 'label-words');
  return { ...topology, checks: leftOut.length > 0 ? { ...checks, leftOut } : checks };
}

/**
 * The numbers, marks and verdict of an imported design, with the reading of its diagram confirmed.
 * Throws if the import failed.
 */
export function importOutcome({ result }: Pick<ImportCandidate, 'result'>) {
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  const { requests = [] } = result.design;
  const topology = withDrawingConfirmed(result.design.topology);
  const { hosts, components, etcdClusters, checks } = topology;
  return {
    hosts: hosts.length,
    masters: components.filter(({ kind }) => kind === 'control-plane').length,
    /** The number of voting members in each etcd cluster. */
    voters: etcdClusters.map(({ members }) => members.filter(({ learner }) => !learner).length),
    marks: [...new Set(checks.leftOut?.map(({ kind }) => kind))],
    colour: judge(indexTopology(topology)).colour,
    verdict: printedVerdict(topology),
    requests: requests.map((request) => renderMessage(request, 'en')),
  };
}
