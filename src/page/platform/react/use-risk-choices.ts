import { useState } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { Repair } from '../../../advice/advise.ts';
import { describeAcceptance, describeRepair } from '../../../advice/describe-repair.ts';
import type { Assessment } from '../../store/assessment.ts';
import { verdictLineButtons } from '../../store/verdict-line-buttons.ts';
import { acceptLossEdit } from './accept-loss.ts';
import { useApplyAdvice } from './apply-advice.ts';
import { useDocument, useSession, useText, useWorkspace } from './workspace.tsx';

const texts = localizedTexts({
  group: 'Repair the design or accept the risk',
  accept: 'Accept the risk',
  front: 'How do clients reach the API?',
  undo: 'Undo',
});

interface Choice {
  readonly label: Message;
  readonly title?: Message;
  readonly onSelect: () => void;
}

/**
 * The buttons next to a download of a red design: its repair and “Accept the risk”, and afterwards
 * “Undo”. Undefined if there is nothing to offer.
 */
export function useRiskChoices() {
  const { say } = useText();
  const { document, session } = useWorkspace();
  const applyAdvice = useApplyAdvice();
  const assessment = useSession((state) => state.assessment);
  const disabled = useSession((state) => state.assessing);
  const readOnly = useDocument((state) => state.readOnly);
  const history = useDocument((state) => state.history);
  const [historyAfterChoice, setHistoryAfterChoice] = useState<typeof history>();
  const apply = (command: Command, repair?: Repair): void => {
    applyAdvice({ command, repair });
    const after = document.getState().history;
    if (after !== history) setHistoryAfterChoice(after);
  };
  const repairChoices = (red: Assessment): Choice[] => {
    const buttons = verdictLineButtons(red);
    if (buttons.are === 'front') {
      const onSelect = (): void => session.getState().set({ dialog: { id: 'front' } });
      return [{ label: message(texts.front), onSelect }];
    }
    if (buttons.are !== 'remedy') return [];
    const { remedy } = buttons;
    const { label, commands } = remedy;
    const onSelect = (): void => apply({ type: 'batch', label, commands }, remedy);
    return [{ label, title: describeRepair(remedy), onSelect }];
  };
  const acceptChoices = ({ acceptance }: Assessment): Choice[] => {
    if (acceptance === undefined) return [];
    const onSelect = (): void =>
      apply(acceptLossEdit(document.getState().topology, acceptance, say));
    return [{ label: message(texts.accept), title: describeAcceptance(acceptance), onSelect }];
  };
  const isRed = !readOnly && assessment?.statement.colour === 'red';
  const choices = isRed ? [...repairChoices(assessment), ...acceptChoices(assessment)] : [];
  if (choices.length === 0 && historyAfterChoice === undefined) return undefined;
  const undo = { label: say(message(texts.undo)), onSelect: () => void document.getState().undo() };
  const hasUndo = historyAfterChoice === history;
  return {
    label: say(message(texts.group)),
    buttons: [
      // While the design is being checked, the choices belong to its previous state.
      ...(hasUndo && disabled ? [] : choices).map(({ label, title, onSelect }) => ({
        label: say(label),
        title: title && say(title),
        disabled,
        onSelect,
      })),
      ...(hasUndo ? [undo] : []),
    ],
  };
}
