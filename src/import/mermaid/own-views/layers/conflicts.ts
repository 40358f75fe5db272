import type { FlowchartVertex } from '../../../flowchart.ts';
import { type LayerHosts, parseLocationOrZone, type TextLayer } from './shapes.ts';
import { nameAfterOn } from './words.ts';

/**
 * The hosts about which a layered diagram contradicts itself: two lines have the same ID, or a
 * shape `on cp-1` names another location than `cp-1` does. The design can hold only one of the two.
 */
export function conflictingHostNames(
  layers: readonly TextLayer[],
  hosts: LayerHosts,
  repeatedIds: readonly string[] = [],
): string[] {
  const shapes = layers.flatMap((layer) => layer.shapes);
  const linesOf = ({ label }: FlowchartVertex): string[] => label.split('\n', 30);
  const hostInLine = (line: string): string | undefined => hosts.findFullName(nameAfterOn(line));
  const locationLinesOf = (shape: FlowchartVertex): string[] =>
    linesOf(shape).filter((line) => !hostInLine(line) && parseLocationOrZone(line));
  const locationsOfHosts = new Map(
    shapes
      .filter((shape) => !linesOf(shape).some(hostInLine))
      .map((shape) => [hosts.nameOf(shape), locationLinesOf(shape)]),
  );
  return shapes.flatMap((shape) => {
    if (repeatedIds.includes(shape.id)) return shape.id;
    const [host = ''] = linesOf(shape).flatMap((line) => hostInLine(line) ?? []);
    const ofHost = locationsOfHosts.get(host);
    return ofHost && locationLinesOf(shape).some((line) => !ofHost.includes(line)) ? host : [];
  });
}
