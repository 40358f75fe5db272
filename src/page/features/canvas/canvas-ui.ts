import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Rect } from '../../../design/layout/rect.ts';
import type { Message } from '../../../design/model/message.ts';
import type { Hint } from './interaction/hint.ts';
import type { DropLayout } from './scene/drop-layout.ts';

/** State of a drag in progress. Only the canvas uses it. */
export interface CanvasUi {
  /** The shape that will contain the dragged one. */
  readonly target: string | undefined;
  readonly hint: Hint | undefined;
  /** Why the drop would be refused. */
  readonly refusal: Message | undefined;
  /** The bounds of the row into which the dragged shape will snap. */
  readonly row: Rect | undefined;
  /** The design after the drop of the dragged palette entry. */
  readonly dropLayout: DropLayout | undefined;
  /** Pointer position in the window, in CSS pixels. */
  readonly pointer: { readonly x: number; readonly y: number };
  /** The shape from which a link is being drawn. */
  readonly linkFrom: string | undefined;
  /** Whether the last press was on the grip of a role. */
  readonly isOnGrip: boolean;
}

export type CanvasUiStore = StoreApi<CanvasUi>;

const idle = {
  target: undefined,
  hint: undefined,
  refusal: undefined,
  row: undefined,
  dropLayout: undefined,
};

export function createCanvasUi(): CanvasUiStore {
  return createStore<CanvasUi>()(() => ({
    ...idle,
    pointer: { x: 0, y: 0 },
    linkFrom: undefined,
    isOnGrip: false,
  }));
}

/** Clears the state of the drag. */
export function clearDrag(ui: CanvasUiStore): void {
  ui.setState(idle);
}

export const CanvasUiContext = createContext<CanvasUiStore | null>(null);

export function useCanvasUiStore(): CanvasUiStore {
  const ui = useContext(CanvasUiContext);
  if (ui === null) throw new Error('CanvasUiContext is missing');
  return ui;
}

export function useCanvasUi<T>(selector: (state: CanvasUi) => T): T {
  return useStore(useCanvasUiStore(), selector);
}
