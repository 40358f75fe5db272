import { useRef, type DragEvent } from 'react';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Position } from '../../../design/layout/rect.ts';
import { carriesPaletteItem, readPaletteItem } from '../../platform/palette-drag.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { addedElementId } from '../../store/place-item.ts';
import { clearDrag, type CanvasUiStore } from './canvas-ui.ts';
import { dropCommand } from './interaction/drop.ts';
import { hintForItem } from './interaction/hint.ts';
import { spotForItem, spotTarget } from './interaction/spot.ts';
import type { Scene } from './scene/use-scene.ts';

export interface PaletteDrop {
  readonly onDragEnter: (event: DragEvent) => void;
  readonly onDragOver: (event: DragEvent) => void;
  readonly onDragLeave: (event: DragEvent) => void;
  readonly onDrop: (event: DragEvent) => void;
}

/** Handles palette entries that are dragged over the canvas and dropped. */
export function usePaletteDrop(
  scene: Scene,
  ui: CanvasUiStore,
  toCanvas: (event: { clientX: number; clientY: number }) => Position,
): PaletteDrop {
  const { document, session } = useWorkspace();
  const edit = useEdit();
  const shown = useRef<string | undefined>(undefined);
  const entered = useRef<EventTarget | null>(null);
  const { index, layout } = scene;

  const forget = (): void => {
    shown.current = undefined;
    clearDrag(ui);
  };
  return {
    onDragEnter: (event) => {
      entered.current = event.target;
      // Some browsers ask for this only when the pointer enters an element.
      if (carriesPaletteItem(event.dataTransfer)) event.preventDefault();
    },
    onDragOver: (event) => {
      if (!carriesPaletteItem(event.dataTransfer)) return;
      event.preventDefault();
      event.dataTransfer.dropEffect = 'copy';
      const item = session.getState().draggedItem;
      if (item === null) return;
      const point = toCanvas(event);
      const spot = spotForItem(index, layout, item, point);
      ui.setState({ pointer: { x: event.clientX, y: event.clientY } });
      const key = spotTarget(spot) ?? '';
      if (shown.current === key) return;
      shown.current = key;
      const result = applyCommand(index.topology, dropCommand(index, layout, item, spot, point));
      ui.setState({
        target: spotTarget(spot),
        hint: hintForItem(index, item, spot),
        refusal: result.ok ? undefined : result.reason,
      });
    },
    onDragLeave: (event) => {
      // The pointer enters the next element before it leaves this one.
      if (event.target === entered.current) forget();
    },
    onDrop: (event) => {
      const item = readPaletteItem(event.dataTransfer);
      forget();
      session.getState().set({ draggedItem: null });
      if (item === undefined) return;
      event.preventDefault();
      const point = toCanvas(event);
      const spot = spotForItem(index, layout, item, point);
      if (!edit(dropCommand(index, layout, item, spot, point)).ok) return;
      const made = addedElementId(index.topology, document.getState().topology, item);
      if (made !== undefined) session.getState().select([made]);
    },
  };
}
