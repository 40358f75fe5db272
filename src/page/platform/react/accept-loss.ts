import type { Command } from '../../../design/commands/command.ts';
import { message, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { LossAcceptance } from '../../../advice/accept-loss.ts';
import { acceptedRisk, acceptLossesCommand } from '../../../verdict/diagnostics/waive.ts';

/** The edit of `acceptance` as one undo step, with its reason in the language of `say`. */
export function acceptLossEdit(
  topology: Topology,
  acceptance: LossAcceptance,
  say: (text: Message) => string,
): Command {
  const commands = [acceptLossesCommand(topology, acceptance, say(message(acceptedRisk)))];
  return { type: 'batch', label: acceptance.label, commands };
}
