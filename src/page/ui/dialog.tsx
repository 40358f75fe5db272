import { X } from 'lucide-react';
import { Dialog as RadixDialog } from 'radix-ui';
import { use, useRef, type ReactElement, type ReactNode, type RefObject } from 'react';
import { cx } from './cx.ts';
import { DialogCloseLabel } from './dialog-close-label.ts';
import styles from './dialog.module.css';
import { targetHandlesEscape } from './editing-target.ts';
import { IconButton } from './icon-button.tsx';
import { testIds } from './test-ids.ts';

export interface DialogProps {
  /** Open unless this is false. */
  open?: boolean;
  onClose: () => void;
  title: string;
  description?: ReactNode;
  /** Buttons at the bottom, the default action last. */
  footer?: ReactNode;
  /** 400, 560, 800 or 1120 pixels wide at most. `xl` also uses the full height. */
  size?: 's' | 'm' | 'l' | 'xl' | undefined;
  /** The body fills the dialog without padding. Parts of it can scroll by themselves. */
  flush?: boolean | undefined;
  /**
   * - `search`: near the top of the page, with a title only for screen readers. Escape closes it.
   * - `popover`: below the end of the top bar, without a title, and the page is not dimmed. On a
   *   small screen, it is a sheet like the others.
   * - `dropdown`: a wider popover below the design's name.
   * - `wide`: fills nearly the whole window.
   * - `beside`: replaces a slim panel, and the canvas is not dimmed. Like `plain` on a narrow page.
   */
  look?: 'plain' | 'search' | 'popover' | 'dropdown' | 'beside' | 'wide' | undefined;
  /** Element to focus first. The default is the first control. */
  initialFocus?: RefObject<HTMLElement | null> | undefined;
  /** Called after the dialog has closed and the focus has returned. */
  onClosed?: (() => void) | undefined;
  testId?: string | undefined;
  children?: ReactNode;
}

/** What had the focus before the last dialog opened. */
let lastOpener: Element | null = null;

/**
 * A modal dialog. It traps the focus, closes on Escape or a click outside, and then restores the
 * focus.
 *
 * The scrim is our own element. Radix' overlay would add a `<style>` element to stop the page from
 * scrolling. A strict content security policy blocks that, and our page does not scroll anyway.
 */
export function Dialog({
  open = true,
  onClose,
  title,
  description,
  footer,
  size = 'm',
  flush = false,
  look = 'plain',
  initialFocus,
  onClosed,
  testId = testIds.dialog,
  children,
}: DialogProps): ReactElement {
  const opener = useRef<Element | null>(null);
  const focusFirst = (event: Event): void => {
    // If this dialog replaces another one, the focus is on `body`. Keep the first dialog's opener
    // then.
    if (document.activeElement !== document.body) lastOpener = document.activeElement;
    opener.current = lastOpener;
    if (!initialFocus?.current) return;
    event.preventDefault();
    initialFocus.current.focus();
  };
  // Returns the focus to the opener. Radix does that only for its own trigger, which this dialog
  // lacks.
  const restoreFocus = (event: Event): void => {
    event.preventDefault();
    const open = document.querySelector('[role=dialog]');
    if (open === null || open.contains(opener.current)) {
      if (opener.current instanceof HTMLElement) opener.current.focus();
    }
    onClosed?.();
  };
  const isPopover = look === 'popover' || look === 'dropdown';
  const search = look === 'search';
  const hasDescription = description !== undefined && description !== null;
  return (
    <RadixDialog.Root open={open} onOpenChange={(next) => !next && onClose()}>
      <RadixDialog.Portal>
        <div
          className={cx(
            styles['scrim'],
            isPopover && styles['clear'],
            look === 'beside' && styles['bright'],
          )}
          data-scrim
          data-testid={testIds.dialogScrim}
        />
        <div
          className={cx(
            styles['place'],
            search && styles['high'],
            isPopover && styles['popover'],
            look !== 'popover' && styles[look],
          )}
        >
          <RadixDialog.Content
            className={cx(styles['dialog'], styles[size])}
            data-testid={testId}
            onOpenAutoFocus={focusFirst}
            onCloseAutoFocus={restoreFocus}
            onEscapeKeyDown={(event) => {
              if (targetHandlesEscape(event)) event.preventDefault();
            }}
            onPointerDownOutside={(event) => {
              // A click on a toast must not close the dialog, because the toast may offer to undo
              // an action made in the dialog. The click may already have removed the toast.
              const { target } = event.detail.originalEvent;
              if (!(target instanceof Element)) return;
              if (!target.isConnected || target.closest('[aria-live]')) event.preventDefault();
            }}
            {...(hasDescription ? {} : { 'aria-describedby': undefined })}
          >
            <div className={cx(styles['head'], search && styles['hidden'])}>
              <RadixDialog.Title className={styles['title']}>{title}</RadixDialog.Title>
              {hasDescription && (
                <RadixDialog.Description asChild>
                  <div className={styles['description']}>{description}</div>
                </RadixDialog.Description>
              )}
            </div>
            {children !== undefined && (
              <div className={cx(styles['body'], flush && styles['flush'])}>{children}</div>
            )}
            {footer !== undefined && <div className={styles['footer']}>{footer}</div>}
            {!search && (
              <IconButton
                icon={X}
                label={use(DialogCloseLabel)}
                shortcut="Escape"
                size="s"
                className={styles['close']}
                onClick={onClose}
              />
            )}
          </RadixDialog.Content>
        </div>
      </RadixDialog.Portal>
    </RadixDialog.Root>
  );
}
