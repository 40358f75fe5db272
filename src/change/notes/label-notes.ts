import { domainOfKind, indexTopology } from '../../design/graph/topology-index.ts';
import { message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { locationLabels, unlabelledLocations } from '../../design/site/location-labels.ts';

/**
 * Returns a note that the plan does not relabel the nodes of a renamed zone or region.
 * @param renamed `running` with the names of the target design, before any host has moved
 */
export function renamedLabelNotes(running: Topology, renamed: Topology): Message[] {
  const [before, after] = [indexTopology(running), indexTopology(renamed)];
  const names = running.hosts.flatMap((host) => {
    const old = [
      ...locationLabels(before, host),
      ...unlabelledLocations(before, [host]).map(({ kind }) => ({ kind, value: '' })),
    ];
    return locationLabels(after, after.hosts.get(host.id) ?? host).flatMap(({ kind, value }) =>
      old.some((each) => each.kind === kind && each.value !== value) ? value : [],
    );
  });
  if (names.length === 0) return [];
  const text = {
    en: 'The plan does not relabel running nodes with {names}, because volumes may be bound to the old labels. The labelling step in a newly exported bundle adds missing labels, and explains how to change existing ones.',
  };
  return [message(text, { names: [...new Set(names)] })];
}

/** Returns a note if a node moves to a zone or region without a label, so it keeps its old one. */
export function staleLabelNotes(running: Topology, goal: Topology): Message[] {
  const [before, after] = [indexTopology(running), indexTopology(goal)];
  const names = goal.hosts.flatMap((host) => {
    const old = before.hosts.get(host.id);
    return unlabelledLocations(after, [host]).flatMap(({ id, kind, name }) =>
      old === undefined || domainOfKind(before, old, kind)?.id === id ? [] : name,
    );
  });
  const text = {
    en: 'The target design has no unique node label for {names}, so a node that moves there keeps any label from its old location. Enter a label under “Hosts”, then create the plan again.',
  };
  return names.length === 0 ? [] : [message(text, { names: [...new Set(names)] })];
}
