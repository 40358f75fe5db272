import { useMemo, type FocusEventHandler, type PointerEventHandler } from 'react';
import { elementOfEvent } from '../../../verdict/analysis/exact/describe-event.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { useHighlight } from '../../platform/react/highlight.ts';
import { useSession, useTopologyIndex } from '../../platform/react/workspace.tsx';

export interface Pointing {
  /** Event handlers for the control. They highlight the elements on hover and focus. */
  readonly handlers: {
    readonly onPointerEnter: PointerEventHandler;
    readonly onPointerLeave: PointerEventHandler;
    readonly onFocus: FocusEventHandler;
    readonly onBlur: FocusEventHandler;
  };
  /** Selects the elements and brings them into view. */
  readonly show: () => void;
  /** Whether all of the elements were deleted. */
  readonly gone: boolean;
}

/** The shapes on the canvas that belong to failures: elements, and the members of etcd clusters. */
export function drawnOf(index: TopologyIndex, events: readonly string[]): string[] {
  const drawn = new Set<string>();
  for (const event of events) {
    const id = elementOfEvent(index, event);
    if (index.elements.has(id)) drawn.add(id);
    for (const { component } of index.clusters.get(id)?.members ?? []) drawn.add(component);
  }
  return [...drawn];
}

/** Shows the elements behind failures: highlighted on hover and focus, selected on click. */
export function usePointing(events: readonly string[]): Pointing {
  const index = useTopologyIndex();
  const { select, requestView } = useSession(({ select, requestView }) => ({
    select,
    requestView,
  }));
  const ids = useMemo(() => drawnOf(index, events), [index, events]);
  const point = useHighlight(ids);
  return {
    handlers: {
      onPointerEnter: () => point(true),
      onPointerLeave: () => point(false),
      onFocus: () => point(true),
      onBlur: () => point(false),
    },
    show: () => {
      if (ids.length === 0) return;
      const selected = ids.filter((id) => !index.clusters.has(id));
      select(selected);
      requestView('frame', ids);
    },
    gone: ids.length === 0,
  };
}
