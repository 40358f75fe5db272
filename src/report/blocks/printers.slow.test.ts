// @vitest-environment jsdom
import * as fc from 'fast-check';
import { marked } from 'marked';
import { describe, expect, it } from 'vitest';
import { languages, message } from '../../design/model/message.ts';
import { isPrintable, plainTextUntrimmed } from '../../format/text.ts';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import {
  untitledGroup,
  groupBlock,
  heading,
  listBlock,
  numberedGroup,
  paragraph,
  shellBlock,
  tableBlock,
  warningBlock,
  type BlockPart,
} from './block.ts';
import { inlineCode, linkTo, linkToHeading, renderTextSpans, concatInline } from './inline.ts';
import { printHtml } from './print-html.ts';
import { printMarkdown } from './print-markdown.ts';
import { printTerminal } from './print-terminal.ts';

/** A report that has `name`, with every kind of markup, in every kind of text block. */
function sampleReportWith(name: string): BlockPart {
  const line = message(
    { en: '**Look** at {name}{link} and `{file}` or {nested} now' },
    {
      name,
      link: linkTo('https://example.com/a', `x${name}x`),
      file: `x${name}x`,
      nested: message({ en: 'y{name}y' }, { name: [name] }),
    },
  );
  return [heading(2, line), line, listBlock([line]), tableBlock([line], [[line]])];
}

const names = fc.oneof(awkwardText(), fc.constantFrom('`', '**', '!', '\ufdd1x\ufdd4y\ufdd5'));
const parseHtml = (html: string): HTMLElement =>
  new DOMParser().parseFromString(html, 'text/html').body;
const tagsIn = (page: HTMLElement): string[] =>
  Array.from(page.querySelectorAll('*'), ({ tagName }) => tagName);
const textWithoutSpaces = (page: HTMLElement): string =>
  (page.textContent ?? '').replace(/\s+/g, '');

describe.each([
  [
    'Markdown',
    (report: BlockPart) => parseHtml(marked.parse(printMarkdown(report, 'en'), { async: false })),
  ],
  ['HTML', (report: BlockPart) => parseHtml(printHtml(report, 'en'))],
])('%s', (_, shown) => {
  it('shows data as it is, and makes no markup of it', async () => {
    const plain = shown(sampleReportWith('NAME'));
    expect(tagsIn(plain).filter((tag) => tag === 'CODE' || tag === 'A')).toHaveLength(10);
    await fc.assert(
      fc.property(names, (name) => {
        const page = shown(sampleReportWith(name));
        expect(tagsIn(page)).toEqual(tagsIn(plain));
        expect(textWithoutSpaces(page)).toBe(
          textWithoutSpaces(plain).replaceAll('NAME', () =>
            plainTextUntrimmed(name).replace(/\s+/g, ''),
          ),
        );
      }),
      { numRuns: 100, examples: [['`'], ['!'], ['\ufdd1x\ufdd4y\ufdd5']] },
    );
  });

  it('links only to the web', () => {
    expect(tagsIn(shown(linkTo('javascript:alert(1)', 'x')))).toEqual(['P']);
  });
});

describe('the terminal', () => {
  it('gets no further line and no control character from data', async () => {
    const lines = printTerminal(sampleReportWith('NAME'), 'en').split('\n');
    await fc.assert(
      fc.property(names, (name) => {
        const printed = printTerminal(sampleReportWith(name), 'en').split('\n');
        expect(printed).toHaveLength(lines.length);
        expect(isPrintable(printed.join(''))).toBe(true);
      }),
      { examples: [['a\n\u001b[2Jb']] },
    );
  });

  it('indents groups, and leaves a line free only between blocks', () => {
    const report = [
      untitledGroup(warningBlock('careful'), paragraph('start')),
      numberedGroup(1, 'step', groupBlock('Run', shellBlock(['a &&', 'b'])), listBlock([])),
    ];
    expect(printTerminal(report, 'en')).toBe(
      '! careful\nstart\n\n1. step\n   Run\n     $ a &&\n     $ b\n',
    );
  });
});

it.each(languages)('chooses singular and plural inside markup, in %s', (language) => {
  const line = concatInline(
    message({ en: '**{count|one|{count} more}**' }, { count: 1 }),
    inlineCode(2),
  );
  expect(renderTextSpans(line, language)).toEqual([
    { text: 'one', strong: true },
    { text: '2', code: true },
  ]);
});

it('links to a heading by its text', () => {
  const title = message({ en: 'Run `{name}` again' }, { name: 'a.sh' });
  expect(printMarkdown(linkToHeading(title, 'here'), 'en')).toBe('[here](#run-ash-again)\n');
});
