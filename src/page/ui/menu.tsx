import { Slot } from 'radix-ui';
import { useId, useRef, useState, type FunctionComponent, type ReactElement } from 'react';
import { lazyComponent, PartBoundary } from './lazy-part.tsx';
import type { ButtonMenuProps, PointMenuProps } from './menu-content.tsx';
import type { MenuItem } from './menu-items.tsx';

/*
 * Menus are loaded shortly before first use. This file has the buttons and anchors,
 * menu-content.tsx the menus themselves. If loading fails, the menu stays closed and the next click
 * tries again.
 */
const loadMenus = () => import('./menu-content.tsx');
/** The entries of a menu, loaded on first use. */
export const MenuEntries = lazyComponent(async () => (await loadMenus()).MenuItems);
/** Loads a menu with `MenuEntries`, because it focuses its first entry when it appears. */
function lazyMenu<Props extends object>(
  choose: (content: Awaited<ReturnType<typeof loadMenus>>) => FunctionComponent<Props>,
) {
  return lazyComponent(async () => {
    await MenuEntries.preload();
    return choose(await loadMenus());
  });
}
const ButtonMenu = lazyMenu((content) => content.ButtonMenu);
const PointMenu = lazyMenu((content) => content.PointMenu);

/**
 * Rethrows as an unhandled rejection, which the page reports. The UI components have no error
 * texts.
 */
const throwUnhandled = (error: unknown): void => void Promise.reject(error);

/** Preloads the code for menus. */
export function preloadMenus(): void {
  loadMenus().catch(() => undefined);
}

export interface MenuProps extends Pick<ButtonMenuProps, 'align' | 'side'> {
  /** The button that opens the menu. Takes a ref and spreads its props. */
  trigger: ReactElement;
  /** {@link MenuEntries}. Drawn only while the menu is open. */
  menu: ReactElement;
}

/** A button with a menu. The rest of the page stays usable while the menu is open. */
export function Menu({ trigger, menu, align = 'start', side = 'bottom' }: MenuProps): ReactElement {
  const id = useId();
  const button = useRef<HTMLElement>(null);
  /** Undefined until the first opening. */
  const [opened, setOpened] = useState<'by-pointer' | 'by-key' | null>();
  const open = Boolean(opened);
  return (
    <>
      <Slot.Root
        ref={button}
        id={id}
        aria-haspopup="menu"
        aria-expanded={open}
        data-state={open ? 'open' : 'closed'}
        onPointerEnter={preloadMenus}
        onFocus={preloadMenus}
        onPointerDown={(event) => {
          if (event.button !== 0 || event.ctrlKey) return;
          // Prevent the click from focusing the button, because the menu takes the focus.
          if (!open) event.preventDefault();
          setOpened(open ? null : 'by-pointer');
        }}
        onKeyDown={(event) => {
          if (!['Enter', ' ', 'ArrowDown'].includes(event.key)) return;
          event.preventDefault();
          setOpened('by-key');
        }}
      >
        {trigger}
      </Slot.Root>
      {opened !== undefined && (
        <PartBoundary
          onMissing={(error) => {
            setOpened(undefined);
            throwUnhandled(error);
          }}
        >
          <ButtonMenu
            button={button}
            label={id}
            open={open}
            byKey={opened === 'by-key'}
            align={align}
            side={side}
            onClose={() => setOpened(null)}
          >
            {menu}
          </ButtonMenu>
        </PartBoundary>
      )}
    </>
  );
}

export interface PlacedMenuProps extends Omit<PointMenuProps, 'point'> {
  /** Position in the viewport, in CSS pixels. Null while the menu is closed. */
  point: PointMenuProps['point'] | null;
}

/** A menu at a point of the viewport. Its entries are drawn only while it is open. */
export function PlacedMenu({ point, ...menu }: PlacedMenuProps): ReactElement | null {
  if (!point) return null;
  return (
    <PartBoundary
      key={`${point.x} ${point.y}`}
      onMissing={(error) => {
        menu.onClose();
        throwUnhandled(error);
      }}
    >
      <PointMenu point={point} {...menu} />
    </PartBoundary>
  );
}

export interface MenuAtProps extends Omit<PlacedMenuProps, 'children'> {
  items: readonly MenuItem[];
}

/**
 * A menu at a point of the viewport, for places that {@link ContextMenu} cannot wrap: elements of a
 * canvas, or a selection when the menu key is pressed.
 */
export function MenuAt({ items, ...menu }: MenuAtProps): ReactElement {
  return (
    <PlacedMenu {...menu}>
      <MenuEntries items={items} />
    </PlacedMenu>
  );
}
