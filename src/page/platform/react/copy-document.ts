import { localizedTexts, message, type Language } from '../../../design/model/message.ts';
import { writeHtmlToClipboard } from '../browser/clipboard.ts';
import type { Workspace } from './workspace.tsx';

const texts = localizedTexts({
  copied: 'Copied. Paste it into Word, Confluence or Google Docs.',
  failed: 'The document could not be copied: {error}. Try again, or download the design review.',
});

/** Copies the design as formatted text, and reports the result. Call it directly in a handler. */
export async function copyDocument(
  { document, session, preferences }: Workspace,
  language: Language,
): Promise<void> {
  const { topology } = document.getState();
  const { notify } = session.getState();
  try {
    await writeHtmlToClipboard(
      import('../export/formatted-design.ts').then(({ formattedDesign }) =>
        formattedDesign(topology, language, preferences.getState().includeDesign, (note) =>
          notify('warning', note),
        ),
      ),
    );
    notify('ok', message(texts.copied));
  } catch (error) {
    const detail = (error instanceof Error ? error.message : String(error)).replace(/\.$/, '');
    notify('warning', message(texts.failed, { error: detail }));
  }
}
