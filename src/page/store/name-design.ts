import type { Command } from '../../design/commands/command.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { isDefaultDesignName } from '../../picture/design-title.ts';

/** Whether the design's name is neither a default nor the name of its cluster. */
export const hasOwnDesignName = ({ metadata, cluster }: Topology): boolean =>
  !isDefaultDesignName(metadata.name) && metadata.name !== cluster.clusterName;

/**
 * Extends `command`, which sets `clusterName`, so that it also names the design. Only the page does
 * this, because with `edit --set` the titles of a script's diagrams would change.
 */
export function withDesignNamed(command: Command, clusterName: string): Command {
  const { metadata, cluster } = blankTopology();
  const name = ['', cluster.clusterName].includes(clusterName.trim()) ? metadata.name : clusterName;
  const rename: Command = { type: 'update-settings', part: 'metadata', patch: { name } };
  return { type: 'batch', label: message({ en: 'Name the cluster' }), commands: [command, rename] };
}
