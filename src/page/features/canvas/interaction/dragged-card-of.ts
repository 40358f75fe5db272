import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { cardWidthOf } from '../../../../design/layout/card-width.ts';
import { orderedHostComponents, soleComponent } from '../../../../design/layout/layout.ts';
import { hostHeight, endpointHeight } from '../../../../design/layout/metrics.ts';
import type { Size } from '../../../../design/layout/rect.ts';
import type { ElementKind } from '../../../../design/model/wording/kind-names.ts';
import type { Component } from '../../../../design/model/topology.ts';
import { serviceNameIn, serviceWithId } from '../../../../design/services/services.ts';
import type { Language } from '../../../../design/model/message.ts';

/** What a dragged palette entry looks like. */
export interface HeldCard extends Size {
  readonly kind: ElementKind;
  readonly name: string;
  /** The rows of a host with several components. */
  readonly parts: readonly Component[];
}

/**
 * The card to show under the pointer for the new element `id`. For a component, this is the card of
 * its host in `after`, the design after the drop.
 */
export function draggedCardOf(
  after: TopologyIndex,
  id: string,
  language: Language,
): HeldCard | undefined {
  const width = cardWidthOf(after);
  const service = serviceWithId(after, id);
  if (service !== undefined) {
    const name = serviceNameIn(service, language);
    return { kind: 'service', name, parts: [], width, height: hostHeight(1) };
  }
  const host = after.hosts.get(after.components.get(id)?.host ?? id);
  if (host !== undefined) {
    const only = soleComponent(after, host.id);
    const parts = only === undefined ? orderedHostComponents(after, host.id) : [];
    const height = hostHeight(Math.max(1, parts.length));
    return { kind: only?.kind ?? 'host', name: host.name, parts, width, height };
  }
  const endpoint = after.endpoints.get(id);
  const { kind, name } = endpoint ?? after.domains.get(id) ?? {};
  if (kind === undefined || name === undefined) return undefined;
  return { kind, name, parts: [], width, height: endpoint === undefined ? 72 : endpointHeight };
}
