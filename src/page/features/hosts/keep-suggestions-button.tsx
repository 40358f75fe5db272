import type { ReactNode, Ref } from 'react';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useTopologyIndex, useWorkspace } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { keptNamesNotice, planKeepSuggestions, suggestionsIn } from './suggestions.ts';
import { texts } from './texts.ts';

interface KeepSuggestionsProps {
  readonly ref: Ref<HTMLButtonElement>;
  readonly onKept: () => void;
}

/** The button that keeps all suggested names, addresses and defaults. Absent if there are none. */
export function KeepSuggestionsButton({ ref, onKept }: KeepSuggestionsProps): ReactNode {
  const t = useTexts(texts);
  const index = useTopologyIndex();
  const edit = useEdit();
  const { session } = useWorkspace();
  if (suggestionsIn(index).length === 0) return null;
  const keep = (): void => {
    if (!edit(planKeepSuggestions(index)).ok) return;
    // Enter leads to this button, so it can be pressed before the user has looked at the names.
    const notice = keptNamesNotice(index);
    if (notice) session.getState().notify('info', notice);
    onKept();
  };
  return (
    <Button ref={ref} variant="primary" onClick={keep}>
      {t('keep')}
    </Button>
  );
}
