import { hasContent } from '../../../design/model/has-content.ts';
import { message, type Language } from '../../../design/model/message.ts';
import { heading, type Block } from '../../../report/blocks/block.ts';
import { renderTextSpans, type Inline } from '../../../report/blocks/inline.ts';
import { designSummaryPage } from '../../../report/design-summary-page.ts';
import type { SvgElement } from '../../../format/svg-element.ts';
import { documentFooterOf } from '../../platform/export/formatted-design.ts';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import styles from './print.module.css';

const failed = { en: 'The page could not be generated: {error}. The design is unchanged.' };

let paper: HTMLElement | undefined;

/**
 * Adds the design document (“Page for Word”) to the DOM as the only content to print. Browsers do
 * not wait once printing starts, so it is built synchronously, without the worker, and its picture
 * is inline SVG.
 */
export function preparePrintPage({ document: design, session }: Workspace): void {
  const { topology } = design.getState();
  const { language, notify } = session.getState();
  paper?.remove();
  if (!hasContent(topology)) return;
  try {
    const page = designSummaryPage(topologyIndex(topology), language);
    const toNodes = (blocks: readonly Block[]) =>
      blocks.map((block) => blockToNode(block, language));
    paper = createHtmlElement('article', [
      ...toNodes([heading(1, page.title), ...page.lead]),
      createSvgNode(page.picture.drawing),
      ...toNodes([...page.tables, ...page.problems]),
      createHtmlElement('small', [documentFooterOf(topology, language).date]),
    ]);
    paper.className = styles['paper'] ?? '';
    document.body.append(paper);
    addEventListener('afterprint', () => paper?.remove(), { once: true });
  } catch (error) {
    notify('error', message(failed, { error: String(error) }));
  }
}

function createSvgNode({ name, attributes, children }: SvgElement): Node {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(
    ...children.map((child) => (typeof child === 'string' ? child : createSvgNode(child))),
  );
  return made;
}

function createHtmlElement(tag: string, children: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function blockToNode(block: Block, language: Language): Node | string {
  const textElement = (tag: string, text: Inline): Node =>
    createHtmlElement(
      tag,
      renderTextSpans(text, language).map(({ text: words, code = false, strong = false }) =>
        code || strong ? createHtmlElement(code ? 'code' : 'b', [words]) : words,
      ),
    );
  const listElement = (outer: string, inner: string, items: readonly Inline[]): Node =>
    createHtmlElement(
      outer,
      items.map((item) => textElement(inner, item)),
    );
  switch (block.kind) {
    case 'heading':
      return textElement(`h${block.level}`, block.text);
    case 'paragraph':
      return textElement('p', block.text);
    case 'list':
      return listElement('ul', 'li', block.items);
    case 'table':
      return createHtmlElement('table', [
        createHtmlElement('thead', [listElement('tr', 'th', block.head)]),
        createHtmlElement(
          'tbody',
          block.rows.map((row) => listElement('tr', 'td', row)),
        ),
      ]);
    // `designSummaryPage` produces no other kinds of block.
    default:
      return '';
  }
}
