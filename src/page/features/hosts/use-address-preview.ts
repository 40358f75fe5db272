import { useEffect, useMemo, useState, type FocusEvent } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import { usePreview } from '../../platform/react/preview.ts';

/**
 * The most addresses to preview on the canvas. More would slow down typing and be too small to
 * read.
 */
const mostOnCanvas = 60;

export type ComingAddresses = ReadonlyMap<string, readonly string[]>;

/**
 * Previews the addresses of `plan` on the canvas and, through `onPreview`, in the table. It does so
 * only while the form has the focus, so that nobody downloads a design that is only a preview.
 * The returned handlers go to that form.
 */
export function useAddressPreview(
  plan: { readonly addresses: ComingAddresses; readonly command: Command } | undefined,
  onPreview: (addresses: ComingAddresses | undefined) => void,
) {
  const [hasFocus, setFocus] = useState(false);
  const shown = hasFocus && plan?.addresses.size !== 0 ? plan : undefined;
  useEffect(() => {
    if (shown === undefined) return undefined;
    onPreview(shown.addresses);
    return () => onPreview(undefined);
  }, [shown, onPreview]);
  usePreview(
    useMemo(
      () =>
        shown && shown.addresses.size <= mostOnCanvas
          ? [markAsPlaceholders(shown.command)]
          : undefined,
      [shown],
    ),
  );
  const handlers = {
    onFocus: () => setFocus(true),
    onBlur: ({ currentTarget, relatedTarget }: FocusEvent) =>
      setFocus(currentTarget.contains(relatedTarget)),
  };
  return handlers;
}

/**
 * Marks the values that `command` writes as placeholders, so that the preview styles them as not final.
 */
function markAsPlaceholders(command: Command): Command {
  if (command.type === 'batch')
    return { ...command, commands: command.commands.map(markAsPlaceholders) };
  return command.type === 'update-element' ? { ...command, placeholder: true } : command;
}
