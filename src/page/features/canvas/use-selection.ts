import { useReactFlowStoreApi, type EdgeChange, type NodeChange } from '@xyflow/react';
import { useCallback } from 'react';
import { type Layout, elementsShownBy } from '../../../design/layout/layout.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { existingIds } from '../../store/membership.ts';
import { elementOfLine } from './scene/links.ts';
import { isSimulating } from '../../store/mode.ts';

type SelectChange = Extract<NodeChange | EdgeChange, { type: 'select' }>;

/** Stores React Flow's selection changes in the session store, the only place for the selection. */
export function useSelectionChanges(
  layout: Layout,
): (changes: Iterable<NodeChange | EdgeChange>) => void {
  const { document, session } = useWorkspace();
  const flow = useReactFlowStoreApi().optionsStore;
  return useCallback(
    (changes) => {
      const selects = [...changes].filter(
        (change): change is SelectChange => change.type === 'select',
      );
      if (selects.length === 0) return;
      // In a simulation, a plain click fails the element. Select only with a modifier or a marquee.
      const { multiSelectionActive, userSelectionActive } = flow.getState();
      const plain = !multiSelectionActive && !userSelectionActive;
      const simulating = isSimulating(session.getState());
      if (simulating && plain && selects.some(({ selected }) => selected)) return;
      const before = session.getState().selection;
      const selection = new Set(existingIds(document.getState().topology, before));
      for (const { id: drawn, selected } of selects) {
        const shapeOrLink = layout.shapes.has(drawn) ? drawn : elementOfLine(drawn);
        for (const id of elementsShownBy(layout, [shapeOrLink])) {
          if (selected) selection.add(id);
          else selection.delete(id);
        }
      }
      const same = selection.size === before.size && [...selection].every((id) => before.has(id));
      // A press may begin a drag, so only the click opens the inspector.
      if (!same) session.getState().select(selection, { inspect: false });
    },
    [document, session, flow, layout],
  );
}
