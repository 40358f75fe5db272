import { DropdownMenu } from 'radix-ui';
import {
  useEffect,
  useImperativeHandle,
  useRef,
  type FocusEvent,
  type ReactElement,
  type ReactNode,
  type Ref,
  type RefObject,
} from 'react';
import { MenuItems } from './menu-items.tsx';
import styles from './menu-items.module.css';

export { MenuItems };

/** Anchor of a menu: an element, or any object with a rectangle. */
interface Place {
  getBoundingClientRect: () => DOMRect;
}

/** Passes the anchor to Radix, which expects the trigger element here. */
export function VirtualAnchor({
  place,
  ref,
}: {
  place: RefObject<Place | null>;
  ref?: Ref<Place>;
}): null {
  useImperativeHandle<Place | null, Place | null>(ref, () => place.current, [place]);
  return null;
}

/**
 * Focuses the first item of a menu that was opened by keyboard. Radix does this only if it received
 * the key event itself.
 */
function useFocusFirstItem(byKey: boolean): (event: FocusEvent<HTMLElement>) => void {
  const wanted = useRef(byKey);
  useEffect(() => {
    wanted.current = byKey;
  }, [byKey]);
  return ({ target, currentTarget }) => {
    if (!wanted.current || target !== currentTarget) return;
    wanted.current = false;
    currentTarget
      .querySelector<HTMLElement>('[role^="menuitem"]:not([data-disabled])')
      ?.focus({ preventScroll: true });
  };
}

export interface ButtonMenuProps {
  /** The menu's entries, as {@link MenuItems}. */
  readonly children: ReactNode;
  readonly align?: 'start' | 'center' | 'end' | undefined;
  readonly side?: 'top' | 'right' | 'bottom' | 'left' | undefined;
  readonly button: RefObject<HTMLElement | null>;
  /** Id of the element whose text names the menu. */
  readonly label: string;
  readonly open: boolean;
  readonly byKey: boolean;
  readonly onClose: () => void;
}

/** The menu of a button. */
export function ButtonMenu({
  button,
  label,
  open,
  byKey,
  children,
  align,
  side,
  onClose,
}: ButtonMenuProps): ReactElement | null {
  const onFocus = useFocusFirstItem(byKey);
  return (
    <DropdownMenu.Root modal={false} open={open} onOpenChange={(next) => !next && onClose()}>
      {/* `key` reads `button` again at each opening, because a resize can replace that element. */}
      <DropdownMenu.Trigger key={String(open)} asChild>
        <VirtualAnchor place={button} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles['menu']}
          aria-labelledby={label}
          {...(align && { align })}
          {...(side && { side })}
          sideOffset={4}
          collisionPadding={6}
          onFocus={onFocus}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

export interface PointMenuProps {
  /** Accessible name of the menu. */
  readonly label?: string | undefined;
  /** Position in the viewport, in CSS pixels. */
  readonly point: { readonly x: number; readonly y: number };
  /** The menu's entries, as {@link MenuItems}. */
  readonly children: ReactNode;
  /** Focuses the first item, for menus opened by keyboard. */
  readonly byKey?: boolean | undefined;
  /** Called when the menu closes or an item is chosen. */
  readonly onClose: () => void;
}

/** A menu at a point of the viewport. */
export function PointMenu({
  label,
  point,
  children,
  byKey = false,
  onClose,
}: PointMenuProps): ReactElement | null {
  const onFocus = useFocusFirstItem(byKey);
  const place = useRef<Place>({ getBoundingClientRect: () => new DOMRect(point.x, point.y) });
  return (
    <DropdownMenu.Root modal={false} open onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <VirtualAnchor place={place} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles['menu']}
          aria-label={label}
          aria-labelledby={undefined}
          align="start"
          side="bottom"
          collisionPadding={6}
          onFocus={onFocus}
          onCloseAutoFocus={(event) => event.preventDefault()}
          onContextMenu={(event) => event.preventDefault()}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}
