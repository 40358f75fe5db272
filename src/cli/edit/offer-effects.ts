import type { Command } from '../../design/commands/command.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { endpointKindNames } from '../../design/model/kind-names.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';

const texts = localizedTexts({
  both: '{label} ({effects})',
  endpoint: 'new API endpoint: {kind}',
  removes: 'removes {names}',
});

const singleEdits = (command: Command): Command[] =>
  command.type === 'batch' ? command.commands.flatMap(singleEdits) : [command];

/**
 * The label of an offer, with the API endpoint that it adds and the hosts that it removes. The page
 * shows them on the canvas, but the user of an agent agrees to the words alone.
 */
export function withEffects(
  index: TopologyIndex,
  label: Message | readonly Message[],
  commands: readonly Command[],
): Message | readonly Message[] {
  const edits = commands.flatMap(singleEdits);
  const kind = edits.findLast((each) => each.type === 'add-endpoint')?.kind;
  const ids = new Set(edits.flatMap((each) => (each.type === 'remove' ? each.ids : [])));
  const names = [...ids].flatMap((id) => index.hosts.get(id)?.name ?? []);
  const effects = [
    ...(kind === undefined ? [] : [message(texts.endpoint, { kind: endpointKindNames[kind] })]),
    ...(names.length === 0 ? [] : [message(texts.removes, { names })]),
  ];
  return effects.length === 0 ? label : message(texts.both, { label, effects });
}
