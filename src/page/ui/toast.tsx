/* oxlint-disable jsx-a11y/no-noninteractive-element-interactions -- reading stops the clock */
import { X } from 'lucide-react';
import {
  createContext,
  use,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
  type ReactElement,
  type ReactNode,
} from 'react';
import { announce } from './announce.ts';
import { Button } from './button.tsx';
import { IconButton } from './icon-button.tsx';
import { SeverityIcon, type IconSeverity } from './severity-icon.tsx';
import { testIds } from './test-ids.ts';
import styles from './toast.module.css';

/** Default time in milliseconds that a toast is shown. */
const STAY = 6000;
/** Default time for a toast with an action, which takes longer to reach. */
const STAY_WITH_ACTION = 10_000;
/** Maximum number of toasts. A new one replaces the oldest. */
const MAX_TOASTS = 4;

export interface Toast {
  /** A toast replaces a visible one with the same id. */
  id?: string | undefined;
  severity?: IconSeverity | undefined;
  title: string;
  text?: string | undefined;
  /** A single action. Choosing it closes the toast. */
  action?: { label: string; shortcut?: string | undefined; onSelect: () => void } | undefined;
  /** Milliseconds until the toast closes. 0: the user must close it. */
  duration?: number | undefined;
  /** Hides the toast while a dialog or a panel covers the canvas. */
  canWait?: boolean | undefined;
}

export interface Toasts {
  /** Shows a toast and returns its id. */
  show: (toast: Toast) => string;
  dismiss: (id: string) => void;
}

type Shown = Toast & { id: string; turn: number };

const ToastContext = createContext<Toasts | null>(null);

/**
 * Returns the functions that show and close toasts.
 * @throws Error outside of a {@link ToastProvider}
 */
export function useToasts(): Toasts {
  const toasts = use(ToastContext);
  if (!toasts) throw new Error('useToasts needs a ToastProvider above it');
  return toasts;
}

/** Calls `onEnd` after `duration` ms, without the time spent paused. 0 means never. */
function useCountdown(duration: number, paused: boolean, onEnd: () => void): void {
  const left = useRef(duration);
  const end = useRef(onEnd);
  useEffect(() => {
    end.current = onEnd;
  });
  useEffect(() => {
    if (duration === 0 || paused) return undefined;
    const started = performance.now();
    const timer = setTimeout(() => end.current(), left.current);
    return () => {
      clearTimeout(timer);
      left.current -= performance.now() - started;
    };
  }, [duration, paused]);
}

function ToastCard({
  toast,
  dismissLabel,
  paused,
  onDismiss,
}: {
  toast: Shown;
  dismissLabel: string;
  paused: boolean;
  onDismiss: () => void;
}): ReactElement {
  const { severity, title, text, action } = toast;
  useCountdown(toast.duration ?? (action ? STAY_WITH_ACTION : STAY), paused, onDismiss);
  return (
    <li className={styles['toast']} data-testid={testIds.toast}>
      {severity && <SeverityIcon severity={severity} className={styles['mark']} />}
      <div className={styles['words']}>
        <p className={styles['title']}>{title}</p>
        {text !== undefined && <p className={styles['text']}>{text}</p>}
      </div>
      {action && (
        <Button
          size="s"
          shortcut={action.shortcut}
          onClick={() => {
            onDismiss();
            action.onSelect();
          }}
        >
          {action.label}
        </Button>
      )}
      <IconButton icon={X} label={dismissLabel} size="s" tooltipSide="top" onClick={onDismiss} />
    </li>
  );
}

export interface ToastProviderProps {
  /** Accessible name of the area with the toasts. */
  label: string;
  /** Accessible name of the button that closes a toast. */
  dismissLabel: string;
  /** Shown above the toasts, such as the progress of a task. */
  pinned?: ReactNode;
  children: ReactNode;
}

/**
 * Shows toasts, announces them politely to screen readers and closes them after a while. The timers
 * of all toasts stop while the pointer or the focus is on one of them.
 */
export function ToastProvider({
  label,
  dismissLabel,
  pinned,
  children,
}: ToastProviderProps): ReactElement {
  const [toasts, setToasts] = useState<readonly Shown[]>([]);
  const [pointed, setPointed] = useState(false);
  const [focused, setFocused] = useState(false);
  const turns = useRef(0);

  const dismiss = useCallback((id: string): void => {
    setToasts((now) => now.filter((toast) => toast.id !== id));
  }, []);
  const show = useCallback((toast: Toast): string => {
    if (toast.canWait) announce(`${toast.title}. ${toast.text ?? ''}`);
    turns.current += 1;
    const turn = turns.current;
    const id = toast.id ?? `toast-${turn}`;
    setToasts((now) =>
      [...now.filter((other) => other.id !== id), { ...toast, id, turn }].slice(-MAX_TOASTS),
    );
    return id;
  }, []);
  const means = useMemo(() => ({ show, dismiss }), [show, dismiss]);

  // Detect hovering by comparing coordinates. Toasts get no pointer events, so that the controls
  // below them stay usable.
  const list = useRef<HTMLOListElement>(null);
  const some = toasts.length > 0;
  useEffect(() => {
    if (!some) return undefined;
    const onMove = ({ pointerType, clientX: x, clientY: y }: PointerEvent): void => {
      const box = list.current?.getBoundingClientRect();
      if (box === undefined || pointerType === 'touch') return;
      setPointed(x >= box.left && x <= box.right && y >= box.top && y <= box.bottom);
    };
    addEventListener('pointermove', onMove, { passive: true });
    return () => removeEventListener('pointermove', onMove);
  }, [some]);

  // Reset both flags when the last toast is gone, because a removed toast sends no leave or blur
  // event.
  if (toasts.length === 0 && (pointed || focused)) {
    setPointed(false);
    setFocused(false);
  }

  const waiting = toasts.filter(({ canWait }) => canWait);
  const card = (toast: Shown): ReactElement => (
    <ToastCard
      key={`${toast.id} ${toast.turn}`}
      toast={toast}
      dismissLabel={dismissLabel}
      paused={pointed || focused}
      onDismiss={() => dismiss(toast.id)}
    />
  );
  return (
    <ToastContext value={means}>
      {children}
      <section
        className={styles['viewport']}
        // Without toasts, the area needs no name: screen readers then skip it.
        aria-label={some ? label : undefined}
        data-testid={testIds.toasts}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
      >
        {pinned}
        {/* Outside the live region, which would announce a toast each time that it reappears. */}
        {waiting.length > 0 && <ol className={styles['waiting']}>{waiting.map(card)}</ol>}
        <ol ref={list} className={styles['list']} aria-live="polite" aria-relevant="additions text">
          {toasts.filter(({ canWait }) => !canWait).map(card)}
        </ol>
      </section>
    </ToastContext>
  );
}
