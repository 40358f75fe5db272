import { Suspense, useEffect, useLayoutEffect, useState, type ReactNode } from 'react';
import { Canvas } from '../features/canvas/canvas.tsx';
import { Palette } from '../features/palette/palette.tsx';
import { ActionsProvider, type Actions } from '../platform/react/actions.tsx';
import { loadSimulator } from '../platform/react/simulation.ts';
import { useLandscape, useNarrow } from '../platform/react/narrow.ts';
import {
  useCalmPositionFreeIndex,
  useDocument,
  usePreferences,
  useSession,
  WorkspaceProvider,
} from '../platform/react/workspace.tsx';
import { widthOfPanel } from '../store/open-panel.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { PartBoundary } from '../ui/lazy-part.tsx';
import { LiveRegion } from '../ui/live-region.tsx';
import { whenWhole } from './when-whole.ts';
import { leaveFirstLook } from '../platform/first-look/leave.ts';
import { isApplePlatform } from '../ui/shortcut.ts';
import type { SheetStop } from '../ui/sheet-stops.ts';
import { SplitPane, type SplitPaneProps } from '../ui/split-pane.tsx';
import { DialogCloseLabel } from '../ui/dialog-close-label.ts';
import { ToastProvider } from '../ui/toast.tsx';
import { TooltipProvider } from '../ui/tooltip.tsx';
import styles from './app.module.css';
import { assessContinuously } from './assess-continuously.ts';
import { useBoundaryLabels } from './boundary-labels.ts';
import { chooseCompared } from './choose-compared.ts';
import { followClipboard } from './clipboard-events.ts';
import { Dialogs, dialogs } from './dialogs.tsx';
import { Dock } from './dock.tsx';
import { FileDrop } from './file-drop.tsx';
import { lazyFeature } from './lazy-feature.ts';
import { Notices } from './notices.tsx';
import { Printing } from './printing.tsx';
import type { Services } from './services.ts';
import { keepEarlyKey, typeEarlyKeys } from './early-keys.ts';
import { handleShortcut } from './shortcuts.ts';
import { TopBar } from './top-bar.tsx';
import { UpdateOffer } from './update-offer.tsx';
import { inLanguage } from '../../design/model/message.ts';
import { useTexts } from '../platform/react/use-texts.ts';
import { texts } from './texts.ts';
import { isSimulating } from '../store/mode.ts';

// Loaded after the canvas: these show the assessment, which takes a moment anyway.
const VerdictBar = lazyFeature(
  async () => (await import('../features/verdict/verdict-bar.tsx')).VerdictBar,
);
const OpenPanel = lazyFeature(async () => (await import('./panels.tsx')).OpenPanel);
const Inspector = lazyFeature(
  async () => (await import('../features/inspector/inspector.tsx')).Inspector,
);
const WhatIfBar = lazyFeature(
  async () => (await import('../features/simulation/what-if-bar.tsx')).WhatIfBar,
);
const Answer = lazyFeature(async () => (await import('../features/simulation/answer.tsx')).Answer);
const AnswerLine = lazyFeature(
  async () => (await import('../features/simulation/answer.tsx')).AnswerLine,
);
const WhatIfSheet = lazyFeature(
  async () => (await import('../features/simulation/what-if-sheet.tsx')).WhatIfSheet,
);
const BackupHint = lazyFeature(async () => (await import('./backup-hint.tsx')).BackupHint);
const ChangesLine = lazyFeature(
  async () => (await import('../features/changes/changes-line.tsx')).ChangesLine,
);
const ChangesPanel = lazyFeature(
  async () => (await import('../features/changes/changes-panel.tsx')).ChangesPanel,
);

export interface AppProps {
  readonly services: Services;
  readonly actions: Actions;
}

export function App({ services, actions }: AppProps): ReactNode {
  const { workspace } = services;
  // A layout effect, because users can press keys as soon as they see the page.
  useLayoutEffect(() => {
    const apple = isApplePlatform();
    const all = Object.values(actions);
    const onKeyDown = (event: KeyboardEvent): void =>
      handleShortcut(event, all, workspace, apple, (text) => inLanguage(text, services.language()));
    const onEarlyKey = (event: KeyboardEvent): void => keepEarlyKey(event, workspace);
    const onFocus = (event: FocusEvent): void => typeEarlyKeys(event, workspace);
    addEventListener('keydown', onEarlyKey, { capture: true });
    addEventListener('keydown', onKeyDown);
    addEventListener('focusin', onFocus);
    return () => {
      removeEventListener('keydown', onEarlyKey, { capture: true });
      removeEventListener('keydown', onKeyDown);
      removeEventListener('focusin', onFocus);
    };
  }, [actions, workspace, services]);
  useEffect(() => {
    leaveFirstLook((design) => whenWhole(workspace, design));
    const stopClipboard = followClipboard(workspace);
    // Start this late: the code for the assessment is large and would delay the canvas.
    const stopAssessing = assessContinuously(workspace);
    // Preload these dialogs, because users type into them immediately.
    const soon = setTimeout(() => {
      for (const load of [dialogs.commands, dialogs.connect, loadSimulator])
        load().catch(() => undefined);
    }, 1000);
    return () => {
      stopClipboard();
      stopAssessing();
      clearTimeout(soon);
    };
  }, [workspace]);
  return (
    <WorkspaceProvider workspace={workspace}>
      <ActionsProvider actions={actions}>
        <Shell services={services} />
      </ActionsProvider>
    </WorkspaceProvider>
  );
}

function Shell({ services }: Pick<AppProps, 'services'>): ReactNode {
  const { storage, updates, saveNow } = services;
  const t = useTexts(texts);
  const labels = { viewport: t('toasts.label'), dismiss: t('toasts.dismiss') };
  const narrow = useNarrow();
  const comparing = useSession(({ mode }) => mode.kind === 'compare');
  return (
    <DialogCloseLabel value={t('close')}>
      <TooltipProvider>
        <ToastProvider label={labels.viewport} dismissLabel={labels.dismiss}>
          <div className={styles['app']}>
            <TopBar storage={storage} />
            <VerdictLine services={services} />
            <Workbench services={services} />
            {narrow && !comparing && <Dock />}
          </div>
          <FileDrop />
          <Notices />
          {updates && <UpdateOffer updates={updates} saveNow={saveNow} />}
          <PartBoundary>
            <BackupHint />
          </PartBoundary>
          <Printing />
          <LiveRegion />
          <Dialogs services={services} />
        </ToastProvider>
      </TooltipProvider>
    </DialogCloseLabel>
  );
}

/** Has its height before its content is loaded, so that the canvas does not move later. */
function VerdictLine({ services }: Pick<AppProps, 'services'>): ReactNode {
  const isEmpty = useCalmPositionFreeIndex().elements.size === 0;
  const simulating = useSession(isSimulating);
  const comparing = useSession(({ mode }) => mode.kind === 'compare');
  const WhatIf = useNarrow() ? AnswerLine : WhatIfBar;
  return (
    <div className={styles['verdict']} data-reserved={!isEmpty || undefined}>
      <PartBoundary>
        {comparing && <ChangesLine versions={services.versions} />}
        {!comparing && (simulating ? <WhatIf /> : <VerdictBar />)}
      </PartBoundary>
    </div>
  );
}

/**
 * The canvas has the whole width. Palette and one panel lie over it. On a narrow page, they are
 * sheets.
 */
function Workbench({ services }: Pick<AppProps, 'services'>): ReactNode {
  const t = useTexts(texts);
  const preferences = usePreferences((state) => state);
  const { paletteOpen, set } = preferences;
  const { panel, bottomMaximised, inspecting, sheet } = useSession(
    ({ panel, bottomMaximised, inspecting, sheet }) => ({
      panel,
      bottomMaximised,
      inspecting,
      sheet,
    }),
  );
  const setSession = useSession((state) => state.set);
  const comparing = useSession((state) => state.mode.kind === 'compare');
  const simulating = useSession(isSimulating);
  // Nothing can be added then, and the palette would cover the answer.
  const readOnly = useDocument((state) => state.readOnly) || comparing || simulating;
  const narrow = useNarrow();
  const asSheet = useSheet();
  const boundary = useBoundaryLabels();
  const inspects = narrow || comparing || inspecting;
  const widened = bottomMaximised && !inspects;
  const width = useSession(widthOfPanel) ?? 'inspectorWidth';
  const panels = (
    <section className={styles['panels']} aria-label={t('regions.bottom')} data-region>
      <ErrorBoundary labels={boundary}>
        <Suspense fallback={<div className={styles['bottom']} />}>
          <OpenPanel />
        </Suspense>
      </ErrorBoundary>
    </section>
  );
  const inspector =
    narrow && sheet === 'palette' && !comparing ? (
      <aside className={styles['inspector']} aria-label={t('regions.palette')} data-region>
        <Palette />
      </aside>
    ) : narrow && sheet === 'what-if' ? (
      <aside className={styles['inspector']} aria-label={t('dock.whatIf')} data-region>
        <PartBoundary>
          <WhatIfSheet />
        </PartBoundary>
      </aside>
    ) : (
      <aside
        className={styles['inspector']}
        aria-label={t(comparing ? 'regions.changes' : 'regions.inspector')}
        data-region
      >
        <ErrorBoundary labels={boundary}>
          <Suspense>
            {comparing ? (
              <ChangesPanel {...services} chooseFiles={chooseCompared} />
            ) : (
              <Inspector />
            )}
          </Suspense>
        </ErrorBoundary>
      </aside>
    );
  return (
    <main className={styles['workbench']}>
      <SplitPane
        label={t(narrow ? 'regions.resizeSheet' : 'regions.resizeInspector')}
        orientation={asSheet.orientation ?? 'horizontal'}
        sized="second"
        size={preferences[width]}
        min={280}
        max={720}
        minRest={360}
        floating={!narrow}
        cover={widened}
        sheet={asSheet.sheet}
        onSizeChange={(size) => set({ [width]: size })}
        collapsed={narrow ? sheet === null && !comparing : !inspects && panel === null}
        first={
          <SplitPane
            label={t('regions.resizeSheet')}
            orientation={asSheet.orientation ?? 'vertical'}
            sized="second"
            size={0}
            min={0}
            max={0}
            sheet={asSheet.sheet}
            onSizeChange={() => undefined}
            cover={!narrow}
            collapsed={!narrow || comparing || panel === null}
            onCollapsedChange={() => setSession({ panel: null })}
            first={
              <section className={styles['stage']} aria-label={t('regions.canvas')} data-region>
                <div className={styles['canvas']}>
                  {paletteOpen && !narrow && !widened && !readOnly && (
                    <aside
                      className={styles['palette']}
                      aria-label={t('regions.palette')}
                      data-region
                    >
                      <Palette />
                    </aside>
                  )}
                  <ErrorBoundary labels={boundary}>
                    <Canvas />
                  </ErrorBoundary>
                  <PartBoundary>{simulating && !narrow && <Answer />}</PartBoundary>
                </div>
              </section>
            }
            second={narrow && panels}
          />
        }
        second={inspects ? inspector : panels}
      />
    </main>
  );
}

/** On a narrow page, palette, inspector and panels are sheets at the bottom or at the side. */
function useSheet(): Pick<SplitPaneProps, 'sheet' | 'orientation'> {
  const narrow = useNarrow();
  const flat = useLandscape();
  const [drawn, setDrawn] = useState<SheetStop>('half');
  const maximised = useSession((state) => state.bottomMaximised);
  const set = useSession((state) => state.set);
  const leave = useSession((state) => state.leave);
  if (!narrow) return {};
  const onStopChange = (stop: SheetStop | null): void => {
    set({
      bottomMaximised: stop === 'full',
      ...(stop === null && { panel: null, sheet: null }),
    });
    if (stop === null) leave('compare');
    if (stop !== 'full') setDrawn(stop ?? 'half');
  };
  return {
    orientation: flat ? 'horizontal' : 'vertical',
    sheet: { stop: maximised ? 'full' : drawn, onStopChange },
  };
}
