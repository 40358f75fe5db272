import type { ReactNode } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import type { Message } from '../../../design/model/message.ts';
import type { Fix } from '../../../verdict/diagnostics/diagnostic.ts';
import { useApplyAdvice } from '../../platform/react/apply-advice.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useSession, useDocument } from '../../platform/react/workspace.tsx';
import { shownPanelSize } from '../../store/open-panel.ts';
import { Button, type ButtonProps } from '../../ui/button.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { Tooltip } from '../../ui/tooltip.tsx';
import { texts } from './texts.ts';
import type { Repair } from '../../../advice/advise.ts';
import { describeRepairOutcome } from '../../../advice/describe-repair.ts';
import { useHoverPreview } from '../../platform/react/preview.ts';
import styles from './verdict.module.css';

/** A button in the verdict line. The main one has the primary style. */
export function VerdictBarButton({
  isMain,
  ...props
}: ButtonProps & { isMain: boolean }): ReactNode {
  // Not primary while Export or a wide panel is open. These have a primary button, and a screen may
  // have only one.
  const isNext = useSession(
    (state) => (shownPanelSize(state) ?? 'slim') === 'slim' && state.dialog?.id !== 'export',
  );
  const variant = isMain && isNext ? 'primary' : 'default';
  return <Button {...props} size="s" variant={variant} className={styles['answer']} />;
}

/** Opens “How do clients reach the API?” */
export function ChooseEndpointButton({ children }: { children: string }): ReactNode {
  const set = useSession((state) => state.set);
  if (useDocument((state) => state.readOnly)) return null;
  return (
    <VerdictBarButton
      isMain
      data-testid={testIds.step}
      onClick={() => set({ dialog: { id: 'front' } })}
    >
      {children}
    </VerdictBarButton>
  );
}

/** An edit that the verdict line offers. */
export interface LineEdit {
  readonly label: Message;
  readonly command: Command;
  /** The repair that the command makes. The canvas shows it while the user points at it. */
  readonly repair?: Repair | undefined;
  /**
   * The question that the edit answers, or its result. A button shows it as its tooltip, because the
   * verdict can depend on several questions.
   */
  readonly question?: Message | undefined;
}

export function editOfAnswer({ label, commands }: Fix, question?: Message): LineEdit {
  return { label, question, command: { type: 'batch', label, commands } };
}

/** A button in the verdict line that applies `command` to the design. */
export function ApplyCommandButton(props: LineEdit & { readonly isMain: boolean }): ReactNode {
  const { label, repair, question, isMain } = props;
  const t = useTexts(texts);
  const { say } = useText();
  const applyEdit = useApplyAdvice();
  const isCurrent = useSession((state) => !state.assessing);
  const { pointing, endPreview } = useHoverPreview(isCurrent ? repair?.commands : undefined);
  const apply = ({ detail: clicks }: { detail: number }): void => {
    // Ignores the second click of a double-click, which would hit the next answer or repair unseen.
    if (clicks > 1 && (question ?? repair) !== undefined) return;
    endPreview();
    applyEdit(props);
  };
  if (useDocument((state) => state.readOnly)) return null;
  const button = (
    <VerdictBarButton {...pointing} isMain={isMain} data-testid={testIds.step} onClick={apply}>
      {say(label)}
    </VerdictBarButton>
  );
  if (question !== undefined) return <Tooltip content={say(question)}>{button}</Tooltip>;
  if (repair === undefined) return button;
  const list = (
    <span className={styles['explanation']}>
      <b>{t('changes')}</b>
      {repair.moves.map((change, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- two changes can have one name
        <span key={at}>{`${at + 1}. ${say(change)}`}</span>
      ))}
      <span>{say(describeRepairOutcome(repair))}</span>
    </span>
  );
  return <Tooltip content={list}>{button}</Tooltip>;
}
