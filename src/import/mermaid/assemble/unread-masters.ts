import { roleWordsSource } from '../../../design/model/wording/role-words.ts';
import { shapeNameFromLabel, toPaddedWords } from '../shapes/roles.ts';
import { isTakenAsStated } from '../simplify/drawing.ts';
import type { Recognised } from './recognised.ts';

/** A word for a master, with a number below 100. A larger number is a port or a VRRP priority. */
const numberedMaster = new RegExp(
  String.raw` ${roleWordsSource('control-plane', 'short')}(?: node)? 0*\d{1,2}(?= )`,
  'g',
);

/** The names of masters in a label, as padded words: ` master 3` for “master-3 etcd”. */
const masterNamesIn = (label: string): string[] =>
  label
    .split('\n')
    .flatMap((line) => toPaddedWords(shapeNameFromLabel(line)).match(numberedMaster) ?? []);

/**
 * The names of the shapes whose label mentions a master that the design lacks. A label such as
 * “master-3 kubelet” gets only its program's role, which would lose that master in silence.
 */
export function shapesWithUnreadMasters({ drawing, hosts, names }: Recognised): string[] {
  const { vertices, boxes } = drawing.outline;
  const labelOf = (id = ''): string => vertices.get(id)?.label ?? boxes.get(id)?.title ?? '';
  const known = new Set(
    hosts
      .filter(({ parts }) => parts.some(({ kind }) => kind === 'control-plane'))
      .flatMap(({ parts }) => parts)
      .flatMap((part) => [names.of(part), labelOf(part.box), ...part.shapes.map(labelOf)])
      .flatMap(masterNamesIn),
  );
  return [...vertices.values()]
    .filter(({ label }) => masterNamesIn(label).some((name) => !known.has(name)))
    .filter(({ id }) => !isTakenAsStated(drawing, { shapes: [id] }))
    .map(({ label }) => shapeNameFromLabel(label));
}
