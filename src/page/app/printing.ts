import { hasContent } from '../../design/model/has-content.ts';
import type { Workspace } from '../platform/react/workspace.tsx';
import { loadAllTexts } from './languages.ts';

/** Milliseconds after the first verdict. The code is large, and few people print at once. */
const delay = 3_000;

let layPaper: ((workspace: Workspace) => void) | undefined;

async function loadPrinting(): Promise<void> {
  [{ layPaper }] = await Promise.all([import('../features/export/print-page.ts'), loadAllTexts()]);
}

/** Makes Print in the menu of the browser print the page for Word. Returns a function that ends it. */
export function followPrinting(workspace: Workspace): () => void {
  let soon: ReturnType<typeof setTimeout> | undefined;
  const stop = workspace.session.subscribe(({ assessment }) => {
    if (assessment === null || !hasContent(workspace.document.getState().topology)) return;
    stop();
    soon = setTimeout(() => void loadPrinting().catch(() => undefined), delay);
  });
  const onPrint = (): void => layPaper?.(workspace);
  addEventListener('beforeprint', onPrint);
  return () => {
    stop();
    clearTimeout(soon);
    removeEventListener('beforeprint', onPrint);
  };
}

/** Unlike the browser, the page can wait for the code. */
export async function printPage(): Promise<void> {
  await loadPrinting();
  print();
}
