import type { Flowchart, FlowchartVertex } from '../flowchart.ts';
import { nameAfterOn } from '../mermaid/own-views/layers/words.ts';
import { firstLine } from '../mermaid/shapes/roles.ts';
import { parseLocationLine } from '../mermaid/simplify/flowchart-places.ts';
import { findNamedHostOrDomain } from './place-edits.ts';
import type { TextEdits } from './text-edits.ts';
import { mapVertices } from '../mermaid/own-views/vertices.ts';

/** The name in a line such as `on cp-1` or `on host cp-1`. */
function hostNamedIn({ label }: FlowchartVertex): string | undefined {
  return label.split('\n').flatMap((line) => {
    const place = parseLocationLine(line);
    if (place) return place.kind === 'host' ? place.name : [];
    return nameAfterOn(line) ?? [];
  })[0];
}

/**
 * A load balancer on a master is the first to name that host, as in `on cp-1`. If such a name was
 * replaced by an unknown one, the host's own shape gets it too, so that the edit is a rename.
 * @param drawn the diagram before the edits
 */
export function withGuestRenames(plan: TextEdits, drawn: Flowchart, text: Flowchart): Flowchart {
  const before = new Map(drawn.vertices.map((each) => [each.id, hostNamedIn(each)]));
  const shown = new Set(text.vertices.map(({ label }) => firstLine(label)));
  const renames = new Map(
    text.vertices.flatMap((each) => {
      const [was, name] = [before.get(each.id), hostNamedIn(each)];
      if (!was || !name || was === name || shown.has(name)) return [];
      return findNamedHostOrDomain(plan.index, [{ kind: 'host', name }]) ? [] : [[was, name]];
    }),
  );
  return mapVertices(text, (each) => {
    const [first = '', ...lines] = each.label.split('\n');
    return { ...each, label: [renames.get(first) ?? first, ...lines].join('\n') };
  });
}
