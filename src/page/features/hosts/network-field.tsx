import { useId, useMemo, useRef, type KeyboardEvent, type ReactElement } from 'react';
import { tryPlan } from '../../../design/commands/definition.ts';
import type { AddressGroup } from '../../../design/commands/elements/fill-addresses.ts';
import { planRetypedNetwork } from '../../../design/commands/elements/move-network.ts';
import { describeSettingsLeftBehind } from '../../../design/commands/elements/settings-left-behind.ts';
import {
  planConfirmNetwork,
  planTypedNetwork,
} from '../../../design/commands/series/typed-network.ts';
import { verbatim } from '../../../design/model/message.ts';
import { useTextDraft, type WriteResult } from '../../fields/draft.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { KEEPS_DRAFT } from '../../fields/leave-field.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useTopologyIndex, useWorkspace } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { isComposing } from '../../ui/key-press.ts';
import { useHostsTable, useShownRefusal } from './table-context.ts';
import { texts } from './texts.ts';
import { useAddressPreview, type ComingAddresses } from './use-address-preview.ts';

export interface NetworkCallbacks {
  readonly onPreview: (addresses: ComingAddresses | undefined) => void;
  /** Called after Enter or the button has given addresses to hosts that had no network. */
  readonly onSuggested: () => void;
}

interface NetworkFieldProps extends NetworkCallbacks {
  /** The network in use. Empty for a `group` that has no network yet. */
  readonly cidr: string;
  readonly group: AddressGroup | undefined;
  /** The name of the only site that uses the network, or of `group`. */
  readonly name: string | undefined;
  readonly isAssumed: boolean;
  /** Whether the host subnets lack the network. */
  readonly isMissing: boolean;
}

/**
 * The field of one network. Typing previews the new addresses, and the commit applies them. Only the
 * button renumbers typed addresses, because a /25 instead of a /24 can be a typo.
 */
export function NetworkField(props: NetworkFieldProps): ReactElement {
  const { cidr, group, name, isAssumed, isMissing, onPreview, onSuggested } = props;
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const { readOnly } = useHostsTable();
  const edit = useEdit();
  const index = useTopologyIndex();
  const errorId = useId();
  const field = useRef<HTMLInputElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const isByButton = useRef(false);
  const gapLabel = name === undefined ? t('network.title') : t('network.of', { name });
  const label = group ? gapLabel : t('network.field', { cidr });

  const planOf = useMemo(
    () => (text: string) =>
      tryPlan(() =>
        group
          ? { ...planTypedNetwork(index, group, text), from: undefined }
          : planRetypedNetwork(index, cidr, text),
      ),
    [index, group, cidr],
  );
  const confirm = (): void => {
    const command = readOnly || group ? undefined : planConfirmNetwork(index, cidr);
    if (command !== undefined) edit(command);
  };
  const write = (text: string): WriteResult => {
    if (text === cidr) return void confirm();
    const { plan, refusal } = planOf(text);
    if (plan === undefined) return refusal;
    if (plan.renumbersTyped === true && !isByButton.current)
      return verbatim(t('network.needsButton', { button: say(plan.label) }));
    session.getState().leave('preview');
    const result = document.getState().dispatch(plan.command);
    if (!result.ok) return result.reason;
    const left = plan.from && describeSettingsLeftBehind(result.topology, plan.from, text);
    if (left) session.getState().notify('warning', left);
    return undefined;
  };
  const draft = useTextDraft({ label, stored: cidr, write });
  const { typed } = draft;
  const planned = useMemo(
    () => (typed === undefined || typed.trim() === cidr ? undefined : planOf(typed)),
    [planOf, typed, cidr],
  );
  const plan = planned?.plan;
  const previewHandlers = useAddressPreview(plan, onPreview);
  // Shows the reason before the commit only if the text looks complete.
  const problem = draft.problem ?? (/\/\d\d/.test(typed ?? '') ? planned?.refusal : undefined);
  const error = problem && say(problem);
  useShownRefusal(errorId, error);

  const apply = (byButton: boolean): void => {
    field.current?.focus();
    isByButton.current = byButton;
    const isWritten = draft.commit();
    isByButton.current = false;
    if (isWritten && group) onSuggested();
    else if (!isWritten && plan?.renumbersTyped === true) button.current?.focus();
  };
  const cancel = (): void => {
    draft.discard();
    field.current?.focus();
  };
  const handleKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || isComposing(event.nativeEvent))
      return draft.inputProps.onKeyDown(event);
    event.preventDefault();
    if (typed === undefined) confirm();
    else apply(false);
  };
  const draftButton = {
    ...KEEPS_DRAFT,
    // Keeps the focus in the field, because leaving the field would commit before the click.
    onMouseDown: (event: { preventDefault(): void }) => event.preventDefault(),
    onKeyDown: (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      cancel();
    },
  };
  return (
    <>
      <span {...previewHandlers}>
        {name !== undefined && (
          <span aria-hidden>
            {group?.location === undefined ? name : t('network.optional', { name })}
          </span>
        )}
        <input
          {...draft.inputProps}
          ref={field}
          type="text"
          aria-label={label}
          placeholder={group && t('network.gap')}
          aria-invalid={error !== undefined}
          aria-describedby={error && errorId}
          size={Math.max(17, cidr.length)}
          readOnly={readOnly}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onKeyDown={handleKey}
        />
        {isAssumed && <i title={t('network.assumedHint')}>{t('network.assumed')}</i>}
        {isMissing && typed === undefined && (
          <Button
            size="s"
            aria-label={t('network.confirmOf', { cidr })}
            onClick={() => {
              // Focuses the field, because this button disappears.
              field.current?.focus();
              confirm();
            }}
          >
            {t('network.confirm')}
          </Button>
        )}
        {typed !== undefined && (
          <>
            <Button {...draftButton} ref={button} variant="primary" onClick={() => apply(true)}>
              {plan ? say(plan.label) : t(group ? 'network.suggest' : 'network.move')}
            </Button>
            <Button {...draftButton} onClick={cancel}>
              {t('paste.cancel')}
            </Button>
          </>
        )}
      </span>
      {error && (
        <p id={errorId} role="alert">
          {error}
        </p>
      )}
    </>
  );
}
