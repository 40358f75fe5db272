import type { Command } from './command.ts';
import type { CommandDefinition } from './definition.ts';
import { applyHostEdits, isHostEdit } from './host-edits.ts';

export const batch: CommandDefinition<'batch'> = {
  apply: (topology, { commands }, edit) =>
    runsOf(commands).reduce(
      (design, [first, ...rest]) => applyHostEdits(edit(design, first), rest, edit),
      topology,
    ),
  label: (_before, { label }) => label,
};

/** Groups consecutive edits of hosts. Any other command is a run of its own. */
function runsOf(commands: readonly Command[]): [Command, ...Command[]][] {
  const runs: [Command, ...Command[]][] = [];
  for (const command of commands) {
    const run = runs.at(-1);
    if (run && isHostEdit(run[0]) && isHostEdit(command)) run.push(command);
    else runs.push([command]);
  }
  return runs;
}
