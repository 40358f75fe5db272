import type { ReactNode } from 'react';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { LossAcceptance } from '../../../verdict/advice/accept-loss.ts';
import { describeAcceptance } from '../../../verdict/advice/describe-repair.ts';
import type { SecondChoice } from '../../../verdict/advice/second-choice.ts';
import { useAcceptLossCommand } from '../../platform/react/accept-loss.ts';
import { ApplyCommandButton } from './step-button.tsx';

const shortLabels = localizedTexts({
  inPlace: 'Without a new location',
  withoutHosts: 'Without new hosts',
  accept: 'Accept the loss',
});

/** The button beside the main one: a smaller repair, or the acceptance of the loss. */
export function SecondButton(props: { choice: SecondChoice; isShort: boolean }): ReactNode {
  const { choice, isShort } = props;
  if (choice.is === 'accept')
    return <AcceptLossButton acceptance={choice.acceptance} isShort={isShort} />;
  const { label, commands } = choice.repair;
  return (
    <ApplyCommandButton
      label={choice.is === 'inPlace' && !isShort ? label : message(shortLabels[choice.is])}
      command={{ type: 'batch', label, commands }}
      repair={choice.repair}
      isMain={false}
      isSecond
    />
  );
}

function AcceptLossButton(props: { acceptance: LossAcceptance; isShort: boolean }): ReactNode {
  const { acceptance, isShort } = props;
  const short = message(shortLabels.accept);
  return (
    <ApplyCommandButton
      label={isShort ? short : acceptance.label}
      command={useAcceptLossCommand(acceptance)}
      question={describeAcceptance(acceptance)}
      isMain={false}
      isSecond
    />
  );
}
