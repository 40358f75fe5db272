import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import { commandLabel } from '../../../design/commands/labels/describe-command.ts';
import type { LayerChangeId } from '../../../design/commands/offers/layer-change-ids.ts';
import { layerChanges } from '../../../design/commands/offers/layer-changes.ts';
import { withFollowingNames } from '../../../design/graph/host-names.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';

/**
 * A command with the result and the label of `command`, which leaves the page nothing to compute.
 * A refused command is returned as it is, so that dispatching it gives the reason.
 */
export function precomputeCommand(input: { topology: Topology; command: Command }): Command {
  const { topology, command } = input;
  const result = applyCommand(topology, command);
  if (!result.ok) return command;
  return {
    type: 'restore-version',
    label: commandLabel(topology, command),
    topology: withFollowingNames(topology, result.topology),
  };
}

interface LayerChangeInput {
  readonly topology: Topology;
  readonly id: LayerChangeId;
  readonly selection: Iterable<string>;
}

/** Plans a layer change for the selection, or else for the first element that it fits. */
export function planLayerChange({ topology, id, selection }: LayerChangeInput) {
  const index = indexTopology(topology);
  return layerChanges(index, [...selection, ...index.elements.keys()], id)[0]?.command;
}

export function precomputeLayerChange(input: LayerChangeInput): Command | undefined {
  const command = planLayerChange(input);
  return command && precomputeCommand({ topology: input.topology, command });
}
