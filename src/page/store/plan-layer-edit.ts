/** The edits of the buttons that count hosts: − and + of a layer or the workers, and “Add another”. */
import type { Command } from '../../design/commands/command.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  mayHaveLostHosts,
  withLostHosts,
  type PlannedGrowth,
} from '../../advice/switches/recall-lost-hosts.ts';
import type { DocumentState } from './document-store.ts';

type DesignWithHistory = Pick<DocumentState, 'topology' | 'history'>;

/** Plans the ordinary edit of a button, which knows no undo history. */
type OrdinaryPlan = (index: TopologyIndex) => Command | undefined;

const earlierDesignsOf = ({ history }: DesignWithHistory) =>
  history.past.map(({ topology }) => topology);

/**
 * The edit that `plan` gives, in which the lost hosts of the undo history return.
 *
 * Every + button of the page goes through here. Repairs and fixes know no history.
 */
export function planLayerEdit(
  design: DesignWithHistory,
  plan: OrdinaryPlan,
): PlannedGrowth | undefined {
  const index = indexTopology(design.topology);
  const command = plan(index);
  return command && withLostHosts(index, earlierDesignsOf(design), command);
}

/** The names of the hosts that the edit of `plan` brings back. */
export function returningHosts(design: DesignWithHistory, plan: OrdinaryPlan): readonly string[] {
  const mayReturn = mayHaveLostHosts(indexTopology(design.topology), earlierDesignsOf(design));
  return (mayReturn ? planLayerEdit(design, plan)?.returning : undefined) ?? [];
}
