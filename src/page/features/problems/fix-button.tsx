import { useEffect, useState, type ReactElement } from 'react';
import { commandLabel } from '../../../design/commands/describe-command.ts';
import type { Fix } from '../../../verdict/diagnostics/diagnostic.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { usePreview } from '../../platform/react/preview.ts';
import {
  useDocument,
  usePositionFreeIndex,
  useSession,
  useText,
} from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import styles from './problems.module.css';

/** Milliseconds that the pointer must rest on the button, so that a passing one changes nothing. */
const rest = 250;

export interface FixButtonProps {
  readonly fix: Fix;
  /** Whether the canvas shows the fix even without focus or pointer on the button. */
  readonly shown: boolean;
  readonly tabIndex: number;
  readonly 'aria-describedby': string;
}

/** Applies a fix. While it has the focus or the pointer, the canvas shows the result. */
export function FixButton({ fix, shown, ...props }: FixButtonProps): ReactElement | null {
  const { say } = useText();
  const { topology } = usePositionFreeIndex();
  const leave = useSession((state) => state.leave);
  const edit = useEdit();
  const [focused, setFocused] = useState(false);
  const [pointed, setPointed] = useState(false);
  const [rested, setRested] = useState(false);
  useEffect(() => {
    if (!pointed) return undefined;
    const timer = setTimeout(() => setRested(true), rest);
    return () => {
      clearTimeout(timer);
      setRested(false);
    };
  }, [pointed]);
  usePreview(shown || focused || rested ? fix.commands : undefined);

  if (useDocument((state) => state.readOnly)) return null;
  const [only, ...more] = fix.commands;
  const label =
    only?.type === 'move-host' && more.length === 0 ? commandLabel(topology, only) : fix.label;
  return (
    <Button
      {...props}
      size="s"
      data-apply
      className={styles['apply']}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
      onPointerEnter={() => setPointed(true)}
      onPointerLeave={() => setPointed(false)}
      onClick={() => {
        // The rules run again a moment later. Until then, the result must not be drawn twice.
        leave('preview');
        edit({ type: 'batch', label, commands: fix.commands });
      }}
    >
      {say(label)}
    </Button>
  );
}
