import { localizedTexts } from '../../design/model/message.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import { firstLine } from '../mermaid/shapes/roles.ts';
import { parseWorkerCount } from '../mermaid/own-views/view-habits.ts';
import type { TextShape } from './comparison.ts';
import { findNamedHostOrDomain } from './place-edits.ts';
import { type TextEdits, dropTargetOf } from './text-edits.ts';

/** Maximum number of workers to add at once, in case of a typing error. */
const mostAtOnce = 200;

const texts = localizedTexts({
  fewer:
    '“{label}”: you lowered the number, but Quorate cannot tell which of the {count} to delete. Delete them on the canvas.',
  tooMany: '“{label}”: you can add at most {most} at once.',
});

/**
 * Applies a changed number of workers, if the view shows them as one shape. New workers go to the
 * location with the fewest. A smaller number is rejected, because it does not say which ones go.
 * @param around the elements of the frame around the shape
 * @returns whether the labels are numbers of workers
 */
export function planWorkerCountEdit(
  plan: TextEdits,
  was: TextShape,
  is: TextShape,
  around: readonly string[],
): boolean {
  const [before, after] = [was, is].map(({ label }) => parseWorkerCount(firstLine(label)));
  if (before === undefined || after === undefined) return false;
  const label = oneLine(is.label);
  if (after < before) {
    plan.addNote(texts.fewer, { label, count: before });
    return true;
  }
  if (after - before > mostAtOnce) {
    plan.addNote(texts.tooMany, { label, most: mostAtOnce });
    return true;
  }
  const named = findNamedHostOrDomain(plan.index, is.stated?.places ?? [])?.id ?? '';
  const domain = [named, ...around].find((id) => plan.index.domains.has(id));
  for (let n = before; n < after; n += 1) {
    const target = dropTargetOf(plan, domain ?? domainWithFewestWorkers(plan));
    if (plan.run({ type: 'add-component', kind: 'worker', target }, label) === undefined) break;
  }
  return true;
}

/**
 * Returns the location with the fewest workers, among those that have any. Undefined means outside
 * all failure domains.
 */
function domainWithFewestWorkers({ index }: TextEdits): string | undefined {
  const counts = new Map<string | undefined, number>();
  for (const { host } of index.workers) {
    const place = index.hosts.get(host)?.failureDomain;
    counts.set(place, (counts.get(place) ?? 0) + 1);
  }
  const [fewest] = [...counts].toSorted(([, one], [, other]) => one - other);
  return fewest?.[0];
}
