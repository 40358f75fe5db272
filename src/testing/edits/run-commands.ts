import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { ComponentKind, Topology } from '../../design/model/topology.ts';

/** Applies commands to a topology. Throws if one is refused. */
export function runCommands(topology: Topology, ...commands: readonly Command[]): Topology {
  return commands.reduce((before, command) => {
    const result = applyCommand(before, command);
    if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
    return result.topology;
  }, topology);
}

/** A command that adds a component to `host`, or as if it were dropped on the empty canvas. */
export const addComponentCommand = (kind: ComponentKind, host?: string): Command => ({
  type: 'add-component',
  kind,
  target: host === undefined ? {} : { host },
});

/** Formats links as `lb-1 > master-1`, with `standby` if they are. */
export const linksAsText = (topology: Topology): string[] =>
  topology.links.map(
    (link) =>
      `${link.from} > ${link.to}${link.kind === 'forwards' && link.mode === 'standby' ? ' standby' : ''}`,
  );
