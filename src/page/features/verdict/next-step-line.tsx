import { Pencil } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { nextSketchStep } from '../../../design/commands/layers/sketch-steps.ts';
import { planAddition } from '../../platform/react/addition.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  useText,
  usePositionFreeIndex,
  useWorkspace,
  useSession,
} from '../../platform/react/workspace.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { ChooseEndpointButton, ApplyCommandButton } from './step-button.tsx';
import { texts } from './texts.ts';
import { useAnnouncement } from './use-announcement.ts';
import { useShowProblem } from './use-show-problem.ts';
import styles from './verdict.module.css';

function NextStepSentence({
  sentence,
  children,
}: {
  sentence: string;
  children?: ReactNode;
}): ReactNode {
  useAnnouncement(sentence);
  return (
    <>
      <Pencil size={17} className={styles['next'] ?? ''} aria-hidden />
      <b className={styles['sentence']} data-testid={testIds.nextStep}>
        {sentence}
      </b>
      {children}
    </>
  );
}

/**
 * A button with the title of the first error of an unfinished design. It opens that error in
 * Problems.
 */
function FirstErrorButton(): ReactNode {
  const { say } = useText();
  const showProblem = useShowProblem();
  const error = useSession(({ assessment }) =>
    assessment?.diagnostics.find(({ severity }) => severity === 'error'),
  );
  if (error === undefined) return null;
  return (
    <button
      type="button"
      className={styles['sentence']}
      data-colour="red"
      onClick={() => showProblem({ rule: error.rule, about: error.targets[0].id })}
    >
      {say(error.texts.title)}
    </button>
  );
}

/** The next step for an unfinished design, with the buttons that apply it. */
export function NextStepLine(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const index = usePositionFreeIndex();
  const step = useMemo(() => nextSketchStep(index), [index]);
  if (step === undefined) {
    return (
      <NextStepSentence sentence={t('front.next')}>
        <ChooseEndpointButton>{t('front.choose')}</ChooseEndpointButton>
        <FirstErrorButton />
      </NextStepSentence>
    );
  }
  return (
    <NextStepSentence sentence={say(step.sentence)}>
      {step.choices.map(({ label, command }, at) => (
        <ApplyCommandButton key={say(label)} label={label} command={command} isMain={at === 0} />
      ))}
    </NextStepSentence>
  );
}

/** The content that replaces the verdict line while a palette entry is dragged, if any. */
export function usePaletteDragMessage(isEmpty: boolean): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const workspace = useWorkspace();
  const item = useSession((state) => state.draggedItem);
  const place = useSession((state) => state.draggedOver);
  const foretold = useMemo(
    () => item && planAddition(workspace, item, place).foretold,
    [workspace, item, place],
  );
  if (item === null || !isEmpty) return foretold && <NextStepSentence sentence={say(foretold)} />;
  return (
    <NextStepSentence sentence={t('dropAnywhere')}>
      <span className={styles['quiet']}>{t('escape')}</span>
    </NextStepSentence>
  );
}
