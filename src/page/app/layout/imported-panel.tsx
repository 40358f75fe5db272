import type { ReactNode } from 'react';
import { ImportPanel } from '../../features/import/import-panel.tsx';
import { NotImportedList } from '../../features/problems/not-imported-list.tsx';
import { isConfirmation, OpenQuestions } from '../../features/problems/questions.tsx';
import { chooseFiles } from '../../platform/browser/files.ts';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import { PanelFrame } from '../../ui/panel-frame.tsx';
import { ImportTitle } from './import-title.tsx';
import { openFiles } from '../opening/open-files.ts';

/** The panel shown after an import. It has the same open questions as the Problems panel. */
export function ImportedPanel(): ReactNode {
  const workspace = useWorkspace();
  const unknown = useSession((state) => state.assessment?.unknown) ?? [];
  const add = async (files: readonly File[]): Promise<void> => {
    const more = await chooseFiles();
    if (more.length > 0) await openFiles(workspace, [...files, ...more], new Map(), true);
  };
  return (
    <PanelFrame title={<ImportTitle />}>
      <ImportPanel
        leftOut={<NotImportedList />}
        questions={unknown.every(isConfirmation) ? null : <OpenQuestions facts={unknown} />}
        onAdd={(files) => void add(files)}
      />
    </PanelFrame>
  );
}
