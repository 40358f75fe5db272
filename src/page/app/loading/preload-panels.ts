import { runJob } from '../../platform/jobs/client.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { runWhileIdle } from '../../platform/browser/run-while-idle.ts';
import { lazyPanels } from '../layout/panels.tsx';
import { LazyOpenPanel } from '../layout/workbench.tsx';

/**
 * Preloads the code of the Files and Mermaid panels after the first verdict, so that the first
 * click does not wait. It loads in small steps, because evaluating a module blocks the page.
 */
export function preloadPanels({ document, session }: Workspace): Promise<void> {
  const hasVerdict = (): boolean => {
    const { assessment, assessing } = session.getState();
    return document.getState().topology.components.length > 0 && assessment !== null && !assessing;
  };
  return runWhileIdle(
    [
      LazyOpenPanel.preload,
      lazyPanels.files.preload,
      () => import('../../platform/storage/other-designs.ts'),
      lazyPanels.mermaid.preload,
      () => import('../../ui/code-view/highlight.ts'),
      async () => (await import('../../ui/code-view/code-view.tsx')).preloadCodeEditor(),
      // Draw a tiny flowchart, because only then does Mermaid load all the code that it needs.
      async () =>
        (await import('../../../picture/files/draw-mermaid.ts')).drawMermaid(
          'flowchart TD\na --> b',
          'light',
        ),
      () => runJob('preloadBundle', { language: session.getState().language }),
    ],
    hasVerdict,
  );
}
