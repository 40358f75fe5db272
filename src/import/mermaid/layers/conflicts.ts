import type { FlowchartVertex, NamedPlace } from '../../flowchart.ts';
import { type LayerHosts, parseLocationOrZone, type TextLayer } from './shapes.ts';
import { layerPatterns } from './words.ts';

/**
 * The hosts about which a layered diagram contradicts itself: two lines have the same ID, or a
 * shape `on cp-1` names another zone than `cp-1` does. The design can hold only one of the two.
 */
export function conflictingHostNames(
  layers: readonly TextLayer[],
  hosts: LayerHosts,
  repeatedIds: readonly string[] = [],
): string[] {
  const { on } = layerPatterns;
  const shapes = layers.flatMap((layer) => layer.shapes);
  const hostLineOf = ({ label }: FlowchartVertex) =>
    label.split('\n', 30).find((line) => on.test(line));
  const locationsOfHosts = new Map(
    shapes.flatMap((each) =>
      on.test(each.label) ? [] : [[hosts.nameOf(each), locationsOf(each)]],
    ),
  );
  return shapes.flatMap((shape) => {
    if (repeatedIds.includes(shape.id)) return shape.id;
    const host = hosts.findFullName(hostLineOf(shape)?.replace(on, '') ?? '') ?? '';
    const isElsewhere = ({ kind, name }: NamedPlace): boolean =>
      locationsOfHosts.get(host)?.every((each) => each.kind !== kind || each.name !== name) ===
      true;
    return locationsOf(shape).some(isElsewhere) ? host : [];
  });
}

function locationsOf({ label }: FlowchartVertex): NamedPlace[] {
  return label
    .split('\n', 30)
    .flatMap((line) => (layerPatterns.on.test(line) ? [] : (parseLocationOrZone(line) ?? [])));
}
