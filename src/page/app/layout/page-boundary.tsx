import { Save } from 'lucide-react';
import type { ReactNode } from 'react';
import { downloadDesignFile } from '../../platform/export/download-design.ts';
import { prerenderedOverlay } from '../../platform/first-look/leave.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { ErrorBoundary } from '../../ui/error-boundary.tsx';
import { texts } from '../texts.ts';
import { useBoundaryLabels } from './error-boundary-labels.ts';

/**
 * Catches the errors that no part of the page has caught. Its button downloads the design, because
 * the action `save-file` may need a dialog of the crashed page.
 */
export function PageBoundary({ children }: { readonly children: ReactNode }): ReactNode {
  const t = useTexts(texts);
  const { document, session } = useWorkspace();
  const save = (): void => void downloadDesignFile(document.getState().topology, session);
  return (
    <ErrorBoundary
      labels={{ ...useBoundaryLabels(), title: t('crash.pageTitle'), text: t('crash.pageText') }}
      onError={() => prerenderedOverlay()?.remove()}
      actions={
        <Button icon={Save} onClick={save}>
          {t('crash.save')}
        </Button>
      }
    >
      {children}
    </ErrorBoundary>
  );
}
