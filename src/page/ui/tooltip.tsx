import { Slot } from 'radix-ui';
import {
  createContext,
  use,
  useCallback,
  useEffect,
  useId,
  useRef,
  useState,
  type ReactElement,
  type ReactNode,
  type RefObject,
} from 'react';
import { lazyComponent, PartBoundary } from './lazy-part.tsx';
import type { TooltipContentProps } from './tooltip-content.tsx';

/** Milliseconds that the pointer must rest before a tooltip opens. */
const DELAY = 450;
/** Milliseconds after a tooltip closes in which the next one opens without delay. */
const SKIP_DELAY = 250;

// Loaded when the pointer first reaches a trigger. If that fails, the page works without tooltips.
const loadContent = () => import('./tooltip-content.tsx');
const TooltipContent = lazyComponent(async () => (await loadContent()).TooltipContent);

/** The one tooltip that is open, and when the last one closed, by `performance.now()`. */
interface Shown {
  open: { id: string; close: () => void } | null;
  closedAt: number;
}

const TooltipContext = createContext<RefObject<Shown> | null>(null);

/** Lets neighbouring tooltips open without a new delay. Use it once around the app. */
export function TooltipProvider({ children }: { children: ReactNode }): ReactElement {
  const shown = useRef<Shown>({ open: null, closedAt: -Infinity });
  return <TooltipContext value={shown}>{children}</TooltipContext>;
}

export interface TooltipProps extends Pick<TooltipContentProps, 'content' | 'shortcut' | 'side'> {
  /** One focusable element that takes a ref and spreads its props. */
  children: ReactElement<{ 'aria-label'?: string | undefined }>;
}

/** A tooltip for hover and keyboard focus. Needs a {@link TooltipProvider} above. */
export function Tooltip({ children, ...words }: TooltipProps): ReactElement {
  // Whether the tooltip equals the accessible name. It is then no description, or screen readers
  // would read it twice.
  const repeats = children.props['aria-label'] === words.content;
  const shownRef = use(TooltipContext);
  if (shownRef === null) throw new Error('TooltipProvider is missing');
  const id = useId();
  const trigger = useRef<HTMLElement>(null);
  const [open, setOpen] = useState(false);
  const pointed = useRef(false);
  const waiting = useRef(0);

  const close = useCallback((): void => {
    clearTimeout(waiting.current);
    setOpen(false);
    if (shownRef.current.open?.id === id) {
      shownRef.current = { open: null, closedAt: performance.now() };
    }
  }, [shownRef, id]);
  const show = (): void => {
    clearTimeout(waiting.current);
    const { open: other } = shownRef.current;
    if (other?.id !== id) other?.close();
    shownRef.current = { open: { id, close }, closedAt: -Infinity };
    setOpen(true);
  };
  useEffect(() => close, [close]);

  return (
    <>
      <Slot.Root
        ref={trigger}
        aria-describedby={open && !repeats ? id : undefined}
        // Not `pointerenter`: an element that appears under a resting pointer shows no tooltip.
        onPointerMove={(event) => {
          if (event.pointerType === 'touch' || pointed.current) return;
          pointed.current = true;
          loadContent().catch(() => undefined);
          const { open: other, closedAt } = shownRef.current;
          if (other !== null || performance.now() - closedAt < SKIP_DELAY) show();
          else waiting.current = window.setTimeout(show, DELAY);
        }}
        // An open tooltip stays while the pointer moves to it.
        onPointerLeave={() => {
          pointed.current = false;
          clearTimeout(waiting.current);
        }}
        onPointerDown={close}
        // Show no tooltip when a closing dialog returns the focus (`relatedTarget` is null). It
        // would cover what the user clicks next.
        onFocus={({ currentTarget, relatedTarget }) => {
          if (relatedTarget !== null && currentTarget.matches(':focus-visible')) show();
        }}
        onBlur={close}
        onClick={close}
      >
        {children}
      </Slot.Root>
      {open && (
        <PartBoundary>
          <TooltipContent id={id} trigger={trigger} onClose={close} {...words} />
        </PartBoundary>
      )}
    </>
  );
}
