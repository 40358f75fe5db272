import { withoutVertices, type Flowchart } from '../../flowchart.ts';

/** An appliance of a company's own load balancer, drawn in a flowchart. */
export interface DrawnDevice {
  /** Id of its shape. */
  readonly id: string;
  readonly name: string;
  /** Id of the shape with a line to it. */
  readonly endpoint: string | undefined;
  /** Id of the subgraph around it. */
  readonly box: string | undefined;
}

/** The line below the name of a device, in both languages. Releases up to 0.4 wrote “your device”. */
const deviceLine = /\n(?:appliance|专用设备|your device|你的设备)$/i;

/**
 * Removes load balancer appliances from a flowchart and moves their outgoing edges to their
 * endpoint, which has the links in a design. Any other forwarding shape behind that endpoint also
 * counts as an appliance.
 */
export function extractBalancerAppliances(flowchart: Flowchart): {
  readonly rest: Flowchart;
  readonly devices: readonly DrawnDevice[];
} {
  const { vertices, edges, subgraphs } = flowchart;
  const sourceOf = new Map(edges.toReversed().map(({ from, to }) => [to, from]));
  const named = new Set(vertices.filter(({ label }) => deviceLine.test(label)).map(({ id }) => id));
  const endpoints = new Set([...named].flatMap((id) => sourceOf.get(id) ?? []));
  const forwarding = new Set(edges.filter(({ arrows }) => arrows === 'to').map(({ from }) => from));
  const active = new Set(edges.filter(({ stroke }) => stroke !== 'dotted').map(({ to }) => to));
  const devices = vertices
    .filter(
      ({ id }) => named.has(id) || (endpoints.has(sourceOf.get(id) ?? '') && forwarding.has(id)),
    )
    // Sorts the active appliance first. A standby has only dotted incoming edges.
    .toSorted((a, b) => Number(active.has(b.id)) - Number(active.has(a.id)))
    .map(({ id, label }) => ({
      id,
      name: (label.split('\n', 1)[0] ?? '').slice(0, 512),
      endpoint: sourceOf.get(id),
      box: subgraphs.find(({ members }) => members.includes(id))?.id,
    }));
  const endpointOf = new Map(devices.map(({ id, endpoint }) => [id, endpoint]));
  const rerouted = edges.map((edge) => ({ ...edge, from: endpointOf.get(edge.from) ?? edge.from }));
  const rest = withoutVertices({ ...flowchart, edges: rerouted }, new Set(endpointOf.keys()));
  return { rest: devices.length === 0 ? flowchart : rest, devices };
}
