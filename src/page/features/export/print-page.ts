import { message, type Language } from '../../../design/model/message.ts';
import { heading, type Block } from '../../../report/blocks/block.ts';
import { spansOf, type Inline } from '../../../report/blocks/inline.ts';
import { pictureAddress } from '../../../report/page-file.ts';
import { pageFoot } from '../../platform/formatted-design.ts';
import { runJob } from '../../platform/jobs/client.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import styles from './print.module.css';

const failed = { en: 'The page could not be written: {error}. The design is unchanged.' };

let paper: HTMLElement | undefined;

/** Prints the page for Word. While its sheet is in the document, a printer gets nothing else. */
export async function printPage(workspace: Workspace): Promise<void> {
  const { topology } = workspace.document.getState();
  const { language, notify } = workspace.session.getState();
  try {
    const page = await runJob('documentPage', { topology, language });
    const picture = new Image();
    picture.src = pictureAddress(page);
    picture.alt = page.picture.description;
    // The browser does not wait for pictures when it prints.
    await picture.decode();
    const shown = (blocks: readonly Block[]) => blocks.map((block) => nodeOf(block, language));
    paper?.remove();
    paper = element('article', [
      ...shown([heading(1, page.title), ...page.lead]),
      picture,
      ...shown([...page.tables, ...page.problems]),
      element('small', [pageFoot(topology, language).date]),
    ]);
    paper.className = styles['paper'] ?? '';
    document.body.append(paper);
    addEventListener('afterprint', () => paper?.remove(), { once: true });
    print();
  } catch (error) {
    notify('error', message(failed, { error: String(error) }));
  }
}

function element(tag: string, children: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function nodeOf(block: Block, language: Language): Node | string {
  const line = (tag: string, text: Inline): Node =>
    element(
      tag,
      spansOf(text, language).map(({ text: words, code = false, strong = false }) =>
        code || strong ? element(code ? 'code' : 'b', [words]) : words,
      ),
    );
  const each = (outer: string, inner: string, items: readonly Inline[]): Node =>
    element(
      outer,
      items.map((item) => line(inner, item)),
    );
  switch (block.kind) {
    case 'heading':
      return line(`h${block.level}`, block.text);
    case 'paragraph':
      return line('p', block.text);
    case 'list':
      return each('ul', 'li', block.items);
    case 'table':
      return element('table', [
        element('thead', [each('tr', 'th', block.head)]),
        element(
          'tbody',
          block.rows.map((row) => each('tr', 'td', row)),
        ),
      ]);
    // The page has no other blocks.
    default:
      return '';
  }
}
