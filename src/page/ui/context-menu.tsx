import { Slot } from 'radix-ui';
import {
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type PointerEvent,
  type ReactElement,
} from 'react';
import { MenuEntries, PlacedMenu, preloadMenus } from './menu.tsx';

export { MenuEntries as ContextMenuItems };

export interface ContextMenuProps {
  /** {@link ContextMenuItems}. Drawn only while the menu is open. */
  menu: ReactElement;
  /** The element that has the menu. It must accept a ref and spread its props. */
  children: ReactElement;
  onOpenChange?: ((open: boolean) => void) | undefined;
  /** Disables the menu. The browser shows its own instead. */
  disabled?: boolean | undefined;
}

/** Milliseconds of a long press. Some browsers send no `contextmenu` event for touch. */
const LONG_PRESS = 700;

interface Opened {
  point: { x: number; y: number };
  byKey: boolean;
  /** The element that had the focus before. */
  from: Element | null;
}

/** The menu for a right click, a long press or the menu key. */
export function ContextMenu({
  menu,
  children,
  onOpenChange,
  disabled = false,
}: ContextMenuProps): ReactElement {
  const [opened, setOpened] = useState<Opened | null>(null);
  const resting = useRef(0);
  const cancelLongPress = (): void => clearTimeout(resting.current);
  useEffect(() => () => clearTimeout(resting.current), []);
  // Restore the focus in a layout effect. Later, other code may already have reacted to the lost
  // focus.
  const from = useRef<Element | null>(null);
  useLayoutEffect(() => {
    const before = from.current;
    from.current = opened?.from ?? null;
    if (opened !== null || !(before instanceof HTMLElement)) return;
    if (document.activeElement === document.body) before.focus({ preventScroll: true });
  }, [opened]);

  const open = (
    { clientX: x, clientY: y }: { clientX: number; clientY: number },
    byKey = false,
  ) => {
    setOpened({ point: { x, y }, byKey, from: document.activeElement });
    onOpenChange?.(true);
  };
  const startLongPress = (event: PointerEvent): void => {
    cancelLongPress();
    if (event.pointerType === 'mouse') return;
    preloadMenus();
    resting.current = window.setTimeout(() => open(event), LONG_PRESS);
  };
  return (
    <>
      <Slot.Root
        style={{ WebkitTouchCallout: 'none' }}
        onContextMenu={(event) => {
          cancelLongPress();
          if (disabled) return;
          event.preventDefault();
          // A `contextmenu` event from the keyboard has no pointer type.
          open(event, (event.nativeEvent as globalThis.PointerEvent).pointerType === '');
        }}
        {...(!disabled && {
          onPointerDown: startLongPress,
          onPointerMove: cancelLongPress,
          onPointerCancel: cancelLongPress,
          onPointerUp: cancelLongPress,
        })}
      >
        {children}
      </Slot.Root>
      <PlacedMenu
        point={opened?.point ?? null}
        byKey={opened?.byKey}
        onClose={() => {
          setOpened(null);
          onOpenChange?.(false);
        }}
      >
        {menu}
      </PlacedMenu>
    </>
  );
}
