import { ArrowRight, Check, CircleDashed } from 'lucide-react';
import type { ReactNode } from 'react';
import { useAction } from '../../platform/react/actions.tsx';
import { useEdit } from '../../platform/react/edit.ts';
import { useNarrow } from '../../platform/react/narrow.ts';
import { useCalmPositionFreeIndex, useSession } from '../../platform/react/workspace.tsx';
import { presentParts, type NextStep } from '../../store/next-step.ts';
import { Button } from '../../ui/button.tsx';
import styles from './verdict.module.css';
import { useTexts } from '../../platform/react/use-texts.ts';
import { texts } from './texts.ts';

/** What an unfinished design needs next, with a button that adds it. */
export function NextStepLine({ step }: { step: NextStep }): ReactNode {
  const t = useTexts(texts);
  const { part } = step;
  const count = step.command === undefined ? 1 : step.count;
  return (
    <>
      <ArrowRight size={16} className={styles['next'] ?? ''} aria-hidden />
      <b>{t(`next.${part}.say`, { count })}</b>
      <NextStepButton step={step} />
      <span className={styles['why']}>{t(`next.${part}.why`)}</span>
      <span className={styles['grow']} />
      {!useNarrow() && <Parts />}
    </>
  );
}

export function NextStepButton({ step }: { step: NextStep }): ReactNode {
  const t = useTexts(texts);
  const { part } = step;
  const add = useAction(part === 'links' ? 'add-load-balancer' : `add-${part}`);
  const edit = useEdit();
  return (
    <Button
      size="s"
      variant="primary"
      className={styles['step'] ?? ''}
      disabled={!add.enabled}
      onClick={() => (step.command === undefined ? add.run() : edit(step.command))}
    >
      {t(`next.${part}.add`, { count: step.command === undefined ? 1 : step.count })}
    </Button>
  );
}

/** Which of the parts that the design needs it already has. */
function Parts(): ReactNode {
  const t = useTexts(texts);
  const intact = useSession((state) => state.assessment?.verdict.intact);
  const parts = presentParts(useCalmPositionFreeIndex(), intact);
  return (
    <ul className={styles['parts']}>
      {Array.from(parts, ([part, isThere]) => (
        <li key={part} data-missing={!isThere || undefined}>
          {isThere ? <Check size={14} aria-hidden /> : <CircleDashed size={14} aria-hidden />}
          {t(`next.${part}.name`)}
        </li>
      ))}
    </ul>
  );
}
