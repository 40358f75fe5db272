import { isBareRole } from '../../../design/commands/table/words.ts';
import { toPaddedWords } from '../shapes/roles.ts';
import { isTakenAsStated, originalShapeIdOf, type ReadDiagram } from '../simplify/drawing.ts';
import { isLayerDrawnAsOneShape, type DiagramPart } from './parts.ts';
import type { DrawnHost } from './places.ts';

const withoutVote = / (?:learner|non voting) /;
const besideMembers = / (?:standby|proxy|gateway|mirror|events) /;

/**
 * Returns the etcd members that may have no vote in the cluster of the others: a learner, a symbol
 * for all members, or a second shape of a stacked member. Counting one could give a false quorum.
 */
export function findDoubtfulMembers(
  drawing: ReadDiagram,
  hosts: readonly DrawnHost[],
): ReadonlySet<DiagramPart> {
  const hasMaster = ({ parts }: DrawnHost): boolean =>
    parts.some(({ kind }) => kind === 'control-plane');
  const membersOn = (some: readonly DrawnHost[]): DiagramPart[] =>
    some.flatMap(({ parts }) => parts.filter(({ kind }) => kind === 'etcd'));
  const all = membersOn(hosts);
  const masters = hosts.filter(hasMaster);
  const stacked = membersOn(masters);
  // The diagram gives these members neither a host nor an address.
  const loose = membersOn(
    hosts.filter(({ box, parts, addresses }) => !box && parts.length === 1 && !addresses[0]),
  );
  const symbols = loose.filter((member) => isLayerDrawnAsOneShape([member], 'etcd'));
  const mayRepeatStacked = stacked.length > 1 && loose.length >= stacked.length;
  const mayStandForAll = (member: DiagramPart): boolean =>
    stacked.length > 0 ||
    (symbols.length === 1 && (all.length === 1 ? masters.length > 1 : isBareRole(member.label)));
  const isDoubtful = (member: DiagramPart): boolean => {
    // The label of the whole shape, because the part of “master + etcd learner” has only its role.
    const shape = drawing.original.vertices.get(originalShapeIdOf(drawing, member.shapes[0] ?? ''));
    const words = toPaddedWords(shape?.label ?? member.label);
    if (withoutVote.test(words)) return true;
    if (stacked.includes(member)) return false;
    if (stacked.length > 0 && besideMembers.test(toPaddedWords(member.label))) return true;
    return (
      (mayRepeatStacked && loose.includes(member)) ||
      (symbols.includes(member) && mayStandForAll(member))
    );
  };
  return new Set(all.filter((member) => !isTakenAsStated(drawing, member) && isDoubtful(member)));
}
