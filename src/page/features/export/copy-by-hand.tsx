import type { ReactNode } from 'react';
import { isLocalOnlyUrl } from '../../../design/share/own-computer.ts';
import { pageAddress } from '../../platform/browser/page-address.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { dialogData } from '../../store/open-dialog.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { texts } from './texts.ts';

/** Shows a text that the browser did not let the page copy. */
export function CopyByHand(): ReactNode {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const text = useSession(({ dialog }) => dialogData(dialog, 'copy-by-hand')?.text);
  return (
    <Dialog title={t('byHand.title')} onClose={() => set({ dialog: null })}>
      <TextField
        label={t('byHand.label')}
        hint={isLocalOnlyUrl(pageAddress()) ? t('onlyHere') : undefined}
        mono
        readOnly
        value={text ?? ''}
        onChange={() => undefined}
        onFocus={(event) => event.currentTarget.select()}
      />
    </Dialog>
  );
}
