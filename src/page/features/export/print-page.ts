import { hasContent } from '../../../design/model/has-content.ts';
import { message, type Language } from '../../../design/model/message.ts';
import { heading, type Block } from '../../../report/blocks/block.ts';
import { spansOf, type Inline } from '../../../report/blocks/inline.ts';
import { designPage } from '../../../report/design-page.ts';
import type { SvgElement } from '../../../format/svg-element.ts';
import { pageFoot } from '../../platform/formatted-design.ts';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import styles from './print.module.css';

const failed = { en: 'The page could not be written: {error}. The design is unchanged.' };

let paper: HTMLElement | undefined;

/**
 * Gives the printer the page for Word and nothing else. A browser does not wait once it has begun
 * to print, so the page is written here and not in the worker, and its picture is no image to load.
 */
export function layPaper({ document: design, session }: Workspace): void {
  const { topology } = design.getState();
  const { language, notify } = session.getState();
  paper?.remove();
  if (!hasContent(topology)) return;
  try {
    const page = designPage(topologyIndex(topology), language);
    const shown = (blocks: readonly Block[]) => blocks.map((block) => nodeOf(block, language));
    paper = element('article', [
      ...shown([heading(1, page.title), ...page.lead]),
      drawingOf(page.picture.drawing),
      ...shown([...page.tables, ...page.problems]),
      element('small', [pageFoot(topology, language).date]),
    ]);
    paper.className = styles['paper'] ?? '';
    document.body.append(paper);
    addEventListener('afterprint', () => paper?.remove(), { once: true });
  } catch (error) {
    notify('error', message(failed, { error: String(error) }));
  }
}

function drawingOf({ name, attributes, children }: SvgElement): Node {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...children.map((child) => (typeof child === 'string' ? child : drawingOf(child))));
  return made;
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
