import { domainAtPoint, hostAtPoint } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import type { Position } from '../../../../design/layout/rect.ts';

/**
 * The host or failure domain that owns a note dropped at `point`. Undefined means the whole design.
 */
export function noteOwnerAt(layout: Layout, point: Position): string | undefined {
  const host = hostAtPoint(layout, point);
  if (host !== undefined) return host;
  const domain = domainAtPoint(layout, point);
  return domain !== undefined && enclosesWholeDesign(layout, domain) ? undefined : domain;
}

/**
 * The owner `step` places after `owner`, cycling through the design (undefined), the failure
 * domains and the hosts.
 */
export function nextNoteOwner(
  layout: Layout,
  owner: string | undefined,
  step: number,
): string | undefined {
  const shapes = [...layout.shapes.values()].filter(
    ({ id, kind }) =>
      kind === 'host' || (kind === 'failure-domain' && !enclosesWholeDesign(layout, id)),
  );
  const owners = [undefined, ...shapes.map(({ id }) => id)];
  return owners.at((owners.indexOf(owner) + step) % owners.length);
}

/**
 * Whether domain `id` has subdomains and contains all other domains and hosts, like a sole region.
 */
function enclosesWholeDesign({ shapes }: Layout, id: string): boolean {
  const places = [...shapes.values()].filter(
    ({ kind }) => kind === 'host' || kind === 'failure-domain',
  );
  return (
    places.every((shape) => shape.id === id || shape.parent !== undefined) &&
    places.some(({ kind, parent }) => parent === id && kind === 'failure-domain')
  );
}
