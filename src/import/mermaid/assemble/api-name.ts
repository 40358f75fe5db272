import { nonClusterCategoryOf } from '../shapes/other-categories.ts';
import type { Outline } from '../simplify/outline.ts';
import type { DiagramPart } from './parts.ts';
import { isComponent } from './places.ts';

/** The DNS name of the API, and the shape that shows it. */
export interface DrawnApiName {
  readonly name: string;
  readonly shape: string;
}

const fileEnding = /\.(?:conf|cfg|ya?ml|json|sh|service|md|crt|key|pem)$/;

function isDnsName(word: string): boolean {
  const labels = word.split('.');
  return (
    labels.length > 1 &&
    labels.every((label) => /^[a-z\d][a-z\d-]{0,62}$/.test(label)) &&
    /\.[a-z]{2,}$/.test(word) &&
    !fileEnding.test(word) &&
    word.length <= 253
  );
}

/**
 * Finds a DNS name in a label. The first line is searched last, because it is the shape's own name.
 */
function dnsNameIn(label: string): string | undefined {
  const [first = '', ...below] = label.toLowerCase().split('\n');
  return [...below, first].flatMap((line) => line.split(/[\s:/,;()[\]（）：，]+/)).find(isDnsName);
}

/**
 * Finds the API's DNS name on an endpoint, or on a shape without a role that points to an endpoint
 * or a load balancer. Undefined if there are several names.
 */
export function apiNameIn(
  { flowchart, vertices }: Outline,
  parts: readonly DiagramPart[],
): DrawnApiName | undefined {
  const partOf = new Map(parts.flatMap((part) => part.shapes.map((id) => [id, part])));
  const pointing = flowchart.edges.flatMap(({ from, to }) => {
    const target = partOf.get(to);
    const isFront =
      target !== undefined && (!isComponent(target) || target.kind === 'load-balancer');
    const label = vertices.get(from)?.label ?? '';
    const isBare = !partOf.has(from) && nonClusterCategoryOf(label) === undefined;
    return isFront && isBare ? [{ label, shape: from }] : [];
  });
  const own = parts
    .filter((part) => !isComponent(part))
    .map(({ label, shapes: [shape = ''] }) => ({ label, shape }));
  const found = [...own, ...pointing].flatMap(({ label, shape }) => {
    const name = dnsNameIn(label);
    return name === undefined ? [] : [{ name, shape }];
  });
  return new Set(found.map(({ name }) => name)).size === 1 ? found[0] : undefined;
}
