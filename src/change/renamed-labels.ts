import { indexTopology } from '../design/graph/topology-index.ts';
import { message, type Message } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { locationLabels } from '../design/site/node-description.ts';

/**
 * Returns a note that the plan does not relabel the nodes of a renamed zone or region.
 * @param renamed `running` with the names of the target design, before any host has moved
 */
export function renamedLabelNotes(running: Topology, renamed: Topology): Message[] {
  const [before, after] = [indexTopology(running), indexTopology(renamed)];
  const names = running.hosts.flatMap((host) => {
    const old = locationLabels(before, host);
    return locationLabels(after, after.hosts.get(host.id) ?? host).flatMap(({ kind, value }) =>
      old.some((each) => each.kind === kind && each.value !== value) ? value : [],
    );
  });
  if (names.length === 0) return [];
  const text = {
    en: 'The plan does not relabel running nodes with {names}, because volumes can be bound to the old labels. The labelling step of a new bundle sets missing labels, and says how to change the others.',
  };
  return [message(text, { names: [...new Set(names)] })];
}
