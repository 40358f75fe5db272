import { failureDomainKinds, type FailureDomain } from '../../../design/model/topology.ts';
import { parseHostListComments, parseDnsSuffixComments } from '../../../format/mermaid-hosts.ts';
import type { Flowchart } from '../../flowchart.ts';
import { firstLine } from '../shapes/roles.ts';
import { parseWorkerCount } from '../own-views/view-habits.ts';

/**
 * Adds data from the Mermaid comments in `text`: the hosts behind a shape such as `40 workers`, and
 * the DNS suffixes that labels omit.
 */
export function withHostsOfComments(flowchart: Flowchart, text: string): Flowchart {
  const lists = parseHostListComments(text);
  const vertices = flowchart.vertices.map((vertex) => {
    const hosts = lists.get(vertex.id);
    return hosts && parseWorkerCount(firstLine(vertex.label)) !== undefined
      ? { ...vertex, hosts }
      : vertex;
  });
  const nameEndings = parseDnsSuffixComments(text).slice(0, 50);
  return { ...flowchart, vertices, ...(nameEndings.length > 0 && { nameEndings }) };
}

/** Returns the ID of copy `n` (1-based) of a shape with a count, such as `master ×3`. */
export function idOfCopy(id: string, n: number): string {
  return n === 1 ? id : `${id} #${n}`;
}

/**
 * One host of a shape such as `40 workers`, with its locations relative to the subgraph around that
 * shape.
 */
export interface CountedPlaces {
  readonly shape: string;
  readonly copy: string;
  readonly named: readonly Pick<FailureDomain, 'kind' | 'name'>[];
}

export function locationsOfCountedHosts({ vertices }: Flowchart): readonly CountedPlaces[] {
  return vertices.flatMap(({ id, hosts = [] }) =>
    hosts.map(({ places }, at) => ({
      shape: id,
      copy: idOfCopy(id, at + 1),
      named: places.flatMap(({ kind: word, name }) =>
        failureDomainKinds.flatMap((kind) => (kind === word ? { kind, name } : [])),
      ),
    })),
  );
}
