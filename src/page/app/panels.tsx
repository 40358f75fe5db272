import { Maximize2, Minimize2, X } from 'lucide-react';
import { Suspense, type FunctionComponent, type ReactNode } from 'react';
import { useAction } from '../platform/react/actions.tsx';
import { PanelWidth, useNarrow } from '../platform/react/narrow.ts';
import { useSession } from '../platform/react/workspace.tsx';
import { useTexts } from '../platform/react/use-texts.ts';
import type { PanelId } from '../store/session-store.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { IconButton } from '../ui/icon-button.tsx';
import { lazyPart } from '../ui/lazy-part.tsx';
import { Spinner } from '../ui/spinner.tsx';
import styles from './app.module.css';
import { useBoundaryLabels } from './boundary-labels.ts';
import { ImportTitle } from './import-title.tsx';
import { texts } from './texts.ts';

const panels: Readonly<Record<PanelId, FunctionComponent>> = {
  problems: lazyPart(async () => (await import('../features/problems/problems.tsx')).Problems),
  hosts: lazyPart(async () => (await import('../features/hosts/hosts-panel.tsx')).HostsPanel),
  analysis: lazyPart(
    async () => (await import('../features/analysis/analysis-panel.tsx')).AnalysisPanel,
  ),
  mermaid: lazyPart(
    async () => (await import('../features/mermaid/mermaid-panel.tsx')).MermaidPanel,
  ),
  files: lazyPart(async () => (await import('../features/files/files-panel.tsx')).FilesPanel),
  import: lazyPart(async () => (await import('./imported-panel.tsx')).ImportedPanel),
};

/** The open view of the design. Each loads when it is first shown. */
export function OpenPanel(): ReactNode {
  const panel = useSession((state) => state.panel) ?? 'problems';
  return <View panel={panel} />;
}

function Content({ panel }: { panel: PanelId }): ReactNode {
  const t = useTexts(texts);
  const Panel = panels[panel];
  return (
    <ErrorBoundary labels={useBoundaryLabels()}>
      <Suspense
        fallback={
          <div className={styles['loading']}>
            <Spinner label={t('loading')} showLabel />
          </div>
        }
      >
        <Panel />
      </Suspense>
    </ErrorBoundary>
  );
}

/** One view with its title. Unless it is a sheet, it can be widened to the whole canvas. */
function View({ panel }: { panel: PanelId }): ReactNode {
  const t = useTexts(texts);
  const maximise = useAction('maximise-bottom');
  const close = useAction('toggle-bottom');
  const isSheet = useNarrow();
  const wide = !isSheet && maximise.checked === true;
  return (
    <PanelWidth value={wide ? 'wide' : 'narrow'}>
      <div className={styles['view']} data-view={panel} data-sheet={isSheet || undefined}>
        <div className={styles['viewHead']}>
          <h2>{panel === 'import' ? <ImportTitle /> : t(`panels.${panel}`)}</h2>
          {!isSheet && (
            <IconButton
              icon={wide ? Minimize2 : Maximize2}
              size="s"
              label={maximise.label}
              pressed={wide}
              onClick={maximise.run}
            />
          )}
          <IconButton
            icon={X}
            size="s"
            label={close.label}
            shortcut={close.shortcut}
            onClick={close.run}
          />
        </div>
        <div className={styles['viewBody']} data-region-start tabIndex={-1}>
          <Content panel={panel} />
        </div>
      </div>
    </PanelWidth>
  );
}
