import {
  closeSearchPanel,
  findNext,
  findPrevious,
  openSearchPanel,
  search,
  searchPanelOpen,
} from '@codemirror/search';
import { standardKeymap } from '@codemirror/commands';
import {
  Annotation,
  Compartment,
  EditorState,
  Transaction,
  type Extension,
} from '@codemirror/state';
import {
  EditorView,
  drawSelection,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { codeTheme } from './code-theme.ts';
import { mermaid } from './stream-modes.ts';
import type { CodeLabels } from './types.ts';

/** Marks changes that came from the props rather than from the user. */
export const FromOutside = Annotation.define<boolean>();

const SEARCH_KEYS = [
  { key: 'Mod-f', run: openSearchPanel, scope: 'editor search-panel' },
  {
    key: 'F3',
    run: findNext,
    shift: findPrevious,
    scope: 'editor search-panel',
    preventDefault: true,
  },
  {
    key: 'Mod-g',
    run: findNext,
    shift: findPrevious,
    scope: 'editor search-panel',
    preventDefault: true,
  },
  { key: 'Escape', run: closeSearchPanel, scope: 'editor search-panel' },
];

/**
 * Returns the smallest edit that turns one text into the other, so that scroll position and cursor
 * stay in place. Undefined if the texts are equal.
 */
export function smallestTextEdit(
  before: string,
  after: string,
): { from: number; to: number; insert: string } | undefined {
  if (before === after) return undefined;
  const most = Math.min(before.length, after.length);
  let head = 0;
  while (head < most && before[head] === after[head]) head += 1;
  let tail = 0;
  while (
    tail < most - head &&
    before[before.length - 1 - tail] === after[after.length - 1 - tail]
  ) {
    tail += 1;
  }
  return {
    from: head,
    to: before.length - tail,
    insert: after.slice(head, after.length - tail),
  };
}

/** Settings that can change after the view was created. */
export interface CodeSettings {
  labels: CodeLabels;
  ariaLabel: string;
  readOnly: boolean;
}

/** A CodeMirror view that a component keeps in sync with its props. */
export interface MountedCode {
  view: EditorView;
  setText: (text: string) => void;
  /** Call it only if a setting has changed, because new `phrases` make CodeMirror lose its scroll position. */
  configure: (settings: CodeSettings) => void;
  setMarks: (marks: Extension) => void;
  destroy: () => void;
}

function settingsExtension({ labels, ariaLabel, readOnly }: CodeSettings): Extension {
  return [
    EditorState.readOnly.of(readOnly),
    // Set `tabindex` for accessibility checkers, some of which miss that editable elements are
    // always focusable.
    EditorView.contentAttributes.of({ 'aria-label': ariaLabel, tabindex: '0' }),
    EditorState.phrases.of({
      Find: labels.find,
      next: labels.next,
      previous: labels.previous,
      all: labels.all,
      'match case': labels.matchCase,
      regexp: labels.regexp,
      'by word': labels.byWord,
      close: labels.close,
      'current match': labels.currentMatch,
      'on line': labels.onLine,
      'Control character': labels.controlCharacter,
    }),
  ];
}

/**
 * Creates an empty CodeMirror view in an element.
 *
 * The view is in a shadow root. There, CodeMirror uses constructed style sheets. In the document,
 * it would add a `<style>` element, which a strict content security policy blocks.
 */
export function mountCodeMirror(host: HTMLElement, extension: Extension): MountedCode {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const settings = new Compartment();
  const marks = new Compartment();
  const view = new EditorView({
    parent: root,
    root,
    state: EditorState.create({
      extensions: [
        mermaid,
        EditorView.lineWrapping,
        lineNumbers(),
        highlightSpecialChars(),
        drawSelection(),
        search({ top: true }),
        keymap.of([...SEARCH_KEYS, ...standardKeymap]),
        EditorView.updateListener.of(({ state }) =>
          host.toggleAttribute('data-keeps-escape', searchPanelOpen(state)),
        ),
        codeTheme,
        settings.of([]),
        marks.of([]),
        extension,
      ],
    }),
  });
  return {
    view,
    setText(text) {
      // Normalise line ends first. CodeMirror stores only LF, so CRLF would always count as a
      // change.
      const changes = smallestTextEdit(view.state.doc.toString(), text.replace(/\r\n?/g, '\n'));
      if (!changes) return;
      view.dispatch({
        changes,
        annotations: [FromOutside.of(true), Transaction.addToHistory.of(false)],
      });
    },
    configure(next) {
      view.dispatch({ effects: settings.reconfigure(settingsExtension(next)) });
    },
    setMarks(next) {
      view.dispatch({ effects: marks.reconfigure(next) });
    },
    destroy() {
      view.destroy();
    },
  };
}
