import { localizedTexts, message } from '../../design/model/message.ts';
import { printCountedHosts, type CountedHost } from '../../format/mermaid-hosts.ts';
import type { Diagram } from './view.ts';

const texts = localizedTexts({
  unlisted:
    'The text is too long to list the workers. An import restores their names and locations only from a file that includes the design.',
});

/** An import creates at most 500 boxes, and the diagram needs some of them itself. */
const mostLines = 400;

/** By the id of the shape that counts them. */
export type HostsOfShapes = Map<string, readonly CountedHost[]>;

/** Lists the hosts that shapes only count in comments at the end, so that an import restores them. */
export function withCountedHosts(diagram: Diagram, shapes: HostsOfShapes, limit: number): Diagram {
  const lines = [...shapes].flatMap(([id, hosts]) => printCountedHosts(id, hosts));
  const text = diagram.text + lines.map((line) => `    ${line}\n`).join('');
  return lines.length === 0 || (text.length <= limit && lines.length <= mostLines)
    ? { ...diagram, text }
    : { ...diagram, notes: [...diagram.notes, message(texts.unlisted)] };
}
