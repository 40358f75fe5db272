import type { TopologyIndex } from '../graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../model/message.ts';
import type { Command } from './command.ts';

const texts = localizedTexts({
  both: '{label} ({effects})',
  clears: '{names} {count|needs|need} a new address',
  clearsMany: '{count} hosts need a new address',
  moves: 'moves {names}',
  movesMany: 'moves {count} hosts',
  movesAndClears: '{moves}, which {count|needs a new address|need new addresses}',
  removes: 'removes {names}',
});

export function singleEdits(command: Command): Command[] {
  return command.type === 'batch' ? command.commands.flatMap(singleEdits) : [command];
}

/**
 * The label of a proposed change, with the hosts and addresses that it removes: “Use a proxy on each node (removes
 * lb-1, lb-2)”.
 *
 * @param others further effects, which come first
 * @param moved names of the hosts that it moves, unless the label has them
 */
export function withRemovedHosts<Label extends Message | readonly Message[]>(
  index: TopologyIndex,
  label: Label,
  commands: readonly Command[],
  others: readonly Message[] = [],
  moved: readonly string[] = [],
): Label | Message {
  const ids = commands
    .flatMap(singleEdits)
    .flatMap((each) => (each.type === 'remove' ? each.ids : []));
  const names = [...new Set(ids)].flatMap((id) => index.hosts.get(id)?.name ?? []);
  const bare = commands.flatMap(singleEdits).flatMap((each) => {
    const isCleared = each.type === 'update-element' && String(each.patch['addresses']) === '';
    return (isCleared && index.hosts.get(each.id)?.name) || [];
  });
  const clears = message(bare.length > 2 ? texts.clearsMany : texts.clears, {
    names: bare,
    count: bare.length,
  });
  const count = moved.length;
  const moves = message(count > 2 ? texts.movesMany : texts.moves, { names: moved, count });
  const areSame = count > 0 && count === bare.length && moved.every((name) => bare.includes(name));
  const effects = [
    ...others,
    ...(count === 0 ? [] : [areSame ? message(texts.movesAndClears, { moves, count }) : moves]),
    ...(bare.length === 0 || areSame ? [] : [clears]),
    ...(names.length === 0 ? [] : [message(texts.removes, { names })]),
  ];
  return effects.length === 0 ? label : message(texts.both, { label, effects });
}
