import { useReactFlowStoreApi } from '@xyflow/react';
import { useRef, useState, type ReactElement } from 'react';
import type { Position } from '../../../../design/layout/rect.ts';
import { useSession, useWorkspace } from '../../../platform/react/workspace.tsx';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { paletteChoices } from '../../../store/place-item.ts';
import { MenuAt } from '../../../ui/menu.tsx';
import { focusShape } from '../focus-shape.ts';
import { paletteDropSpot, toDropPlace } from '../interaction/spot.ts';
import type { Scene } from '../scene/use-scene.ts';
import { useAddMenuItems } from '../use-add-menu-items.ts';
import { focusedShapeId } from '../use-canvas-keys.ts';
import { texts } from '../texts.ts';

interface QuickAddProps {
  scene: Scene;
  toCanvas: (event: { clientX: number; clientY: number }) => Position;
}

/** A menu of elements to add: at the pointer, or at the focused shape and into it. */
export function QuickAdd(props: QuickAddProps): ReactElement | null {
  const open = useSession((state) => state.quickAdd);
  return open ? <QuickAddMenu {...props} /> : null;
}

function QuickAddMenu({ scene, toCanvas }: QuickAddProps): ReactElement | null {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const flow = useReactFlowStoreApi().optionsStore;
  const [opener] = useState(() => document.activeElement);
  const made = useRef<string | undefined>(undefined);
  const [{ pointer, selection }] = useState(() => {
    const { pointer: place, selection: selected } = session.getState();
    return { pointer: place?.()?.client, selection: selected };
  });
  const [client] = useState(
    () => pointer ?? pointBelowShapeName(opener) ?? defaultMenuPoint(flow.getState().domNode),
  );
  const additions = useAddMenuItems((id) => {
    made.current = id;
  });
  const { index, layout } = scene;
  const point = toCanvas({ clientX: client.x, clientY: client.y });
  const items = additions(paletteChoices, (item) =>
    pointer === undefined && selection.size > 0
      ? undefined
      : toDropPlace(paletteDropSpot(index, layout, item, point)),
  );
  const close = (): void => {
    session.getState().set({ quickAdd: false });
    // Focus the new element, or return the focus to where it was.
    requestAnimationFrame(() => {
      if (session.getState().renaming !== null) return;
      if (made.current !== undefined) focusShape(made.current);
      else if (opener instanceof HTMLElement && session.getState().newNote === null) opener.focus();
    });
  };
  return <MenuAt label={t('quickAdd')} point={client} items={items} onClose={close} />;
}

/** Position below the name of the focused shape. Undefined if no shape has the focus. */
function pointBelowShapeName(focused: Element | null): Position | undefined {
  if (focused === null || focusedShapeId(focused) === undefined) return undefined;
  const box = focused.getBoundingClientRect();
  return { x: box.x + 24, y: box.y + Math.min(box.height, 32) };
}

function defaultMenuPoint(frame: HTMLElement | null): Position {
  const box = frame?.getBoundingClientRect();
  return box === undefined
    ? { x: 0, y: 0 }
    : { x: box.x + box.width / 2, y: box.y + box.height / 3 };
}
