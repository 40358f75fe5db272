import { isBareRole } from '../../../design/lists/words.ts';
import { isPlural, toPaddedWords } from '../shapes/roles.ts';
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
  const ownHosts = hosts.filter((host) => !hasMaster(host));
  const unnamed = membersOn(ownHosts.filter((host) => !isOneMachine(host)));
  const withoutAddress = membersOn(ownHosts.filter(({ addresses }) => !addresses[0]));
  const mayRepeatStacked = stacked.length > 1 && withoutAddress.length >= stacked.length;
  const isDoubtful = (member: DiagramPart): boolean => {
    // The label of the whole shape, because the part of “master + etcd learner” has only its role.
    const shape = drawing.original.vertices.get(originalShapeIdOf(drawing, member.shapes[0] ?? ''));
    if (withoutVote.test(toPaddedWords(shape?.label ?? member.label))) return true;
    if (stacked.includes(member)) return false;
    if (stacked.length > 0)
      return (
        unnamed.includes(member) ||
        besideMembers.test(toPaddedWords(member.label)) ||
        (mayRepeatStacked && withoutAddress.includes(member))
      );
    // Among external members, “etcd leader” is one of them, but a bare “etcd” may stand for all.
    const isOnlyUnnamed = unnamed.length === 1 && unnamed[0] === member;
    const isSymbol = isOnlyUnnamed && isLayerDrawnAsOneShape([member], 'etcd');
    return isSymbol && (all.length === 1 ? masters.length > 1 : isBareRole(member.label));
  };
  return new Set(all.filter((member) => !isTakenAsStated(drawing, member) && isDoubtful(member)));
}

/** A name such as “etcd-3”, unlike “etcd v3”, “port 2379” or “quorum 2 of 3”. */
const numberedName = /^(?!.* \d+ )(?!.*\bv\d+$).*\p{L}[ #_-]?\d{1,3}$/iu;

/** Whether the diagram shows a host as one machine: by a number, by an address or as a witness. */
function isOneMachine({ box, parts, drawnName, addresses }: DrawnHost): boolean {
  const text = [drawnName, box?.title ?? '', ...parts.map(({ label }) => label)].join('\n');
  const lines = text.slice(0, 400).split(/[\n()（）]/);
  return (
    lines.some((line) => numberedName.test(line.trim())) ||
    / witness /.test(toPaddedWords(text)) ||
    (addresses.length > 0 && !lines.some(isPlural))
  );
}
