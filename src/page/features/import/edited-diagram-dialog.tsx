import type { ReactNode } from 'react';
import type { DiagramChoice } from '../../../import/import-candidate.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { dialogData } from '../../store/open-dialog.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { texts } from './texts.ts';

/** Asks what to open of a diagram whose edits cannot be applied to its embedded design. */
export function EditedDiagramDialog(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const asked = useSession(({ dialog }) => dialogData(dialog, 'edited-diagram')?.asked);
  if (asked === undefined) return null;
  const close = (): void => set({ dialog: null });
  const choose = (choice: DiagramChoice): void => {
    close();
    asked.onChoose(choice);
  };
  return (
    <Dialog
      size="s"
      onClose={close}
      title={t('editedDiagram.title', { file: asked.file })}
      description={say(asked.reason)}
      footer={
        <>
          <Button onClick={() => choose('drawing')}>{t('editedDiagram.drawing')}</Button>
          <Button variant="primary" onClick={() => choose('design')}>
            {t('editedDiagram.design')}
          </Button>
        </>
      }
    >
      <p>{t('editedDiagram.choices')}</p>
    </Dialog>
  );
}
