import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { prefixWithBlockMargin, markedBlocks, replaceBlockContents } from './marked-blocks.ts';

function blocksOf(page: string) {
  const found = markedBlocks(page);
  if (!found.ok) throw new Error(renderMessage(found.message, 'en'));
  return found.blocks;
}

describe('markedBlocks', () => {
  it('finds each block with its arguments and content', () => {
    const page = [
      '# Design',
      '<!-- quorate: ha.topology.json --view etcd -->',
      'old',
      '<!-- /quorate -->',
      '  <!--quorate: "my design.json" --detail addresses-->',
      '<!-- /quorate -->',
    ].join('\n');
    expect(blocksOf(page)).toEqual([
      { line: 2, words: ['ha.topology.json', '--view', 'etcd'], margin: '', content: 'old\n' },
      { line: 5, words: ['my design.json', '--detail', 'addresses'], margin: '  ', content: '' },
    ]);
  });

  it.each([
    ['1. A\n\n   M\n   E\n', '   '],
    ['- A\n    - B\n\n        M\n        E\n', '        '],
    ['- A\n\n  text\n\n  M\n  E\n', '  '],
    ['- M\n  E\n', '  '],
    ['> A\n>\n> M\n> E\n', '> '],
    ['> - A\n>\n>   M\n>   E\n', '>   '],
    ['=== "Tab"\n\n    M\n    E\n', '    '],
    ['=== "Tab"\n\n    !!! note\n\n        M\n        E\n', '        '],
  ])('finds a block inside of lists, quotes and tabs: %j', (page, margin) => {
    for (const [start, close] of [
      ['<!-- quorate: x -->', '<!-- /quorate -->'],
      ['{/* quorate: x */}', '{/* /quorate */}'],
    ] as const) {
      const marked = page.replace('M', start).replace('E', close);
      const [block, ...others] = blocksOf(marked);
      expect(others).toEqual([]);
      expect(block).toMatchObject({ words: ['x'], margin, content: '' });
      if (block === undefined) return;
      const content = prefixWithBlockMargin(block, '\na\n\n');
      const after = replaceBlockContents(marked, [block], [content]);
      const empty = margin.trimEnd();
      expect(after).toContain(`${start}\n${empty}\n${margin}a\n${empty}\n${margin}${close}`);
      expect(blocksOf(after)).toMatchObject([{ margin, content }]);
    }
  });

  it.each([
    '    <!-- /quorate -->',
    'text\n\n    <!-- /quorate -->',
    '- a\n\n      <!-- /quorate -->',
    '- a\n\n  ```\n  <!-- /quorate -->\n  ```',
    '> ```\n> <!-- /quorate -->\n> ```',
  ])('treats markers in indented code as examples: %j', (page) => {
    expect(blocksOf(page)).toEqual([]);
  });

  it('treats markers in code as examples', () => {
    const page =
      'Write `<!-- quorate: FILE -->`:\n```html\n<!-- quorate: FILE -->\n```\n~~~\n<!-- /quorate -->\n~~~\n';
    expect(blocksOf(page)).toEqual([]);
  });

  it.each([
    ['a\n<!-- quorate: x -->\nb\n', 2, 'has no end'],
    ['<!-- quorate: x -->\n<!-- quorate: y -->\n<!-- /quorate -->\n', 1, 'has no end'],
    ['a\n\n<!-- /quorate -->', 3, 'no matching start marker'],
    ['<!-- quorate: -->\n<!-- /quorate -->', 1, 'This line must be'],
    ['<!-- quorate: x\n-->\n<!-- /quorate -->', 1, 'This line must be'],
    ['<!-- quorate: x --> y -->\n<!-- /quorate -->', 1, 'This line must be'],
    [`<!-- quorate: ${'x'.repeat(5_000)} -->\n<!-- /quorate -->`, 1, 'This line must be'],
    ['<!-- quorate: "x -->\n<!-- /quorate -->', 1, 'quotation mark'],
  ])('reports the error in %j', (page, line, text) => {
    const found = markedBlocks(page);
    const said = found.ok ? '' : renderMessage(found.message, 'en');
    expect(found).toMatchObject({ ok: false, line });
    expect(said).toContain(text);
  });
});

const line = fc.constantFrom(
  '',
  'text',
  '```',
  '~~~~',
  '<!-- quorate: a --view b -->',
  '<!-- quorate: "a b" -->',
  '<!-- /quorate -->',
  '    <!-- quorate: a -->',
  '> quoted',
  '- item',
  '  <!-- /quorate -->',
  '> {/* quorate: a */}',
);

/** Generate whole blocks too, because random lines rarely form one. */
const block = fc
  .array(line, { maxLength: 2 })
  .map((content) => ['<!-- quorate: a -->', ...content, '<!-- /quorate -->']);

describe('replaceBlockContents', () => {
  it('changes only the content of the blocks', () => {
    const page = '\ufeffa\r\n<!-- quorate: x -->\r\nold\r\n<!-- /quorate -->\r\nb';
    expect(replaceBlockContents(page, blocksOf(page), ['\nnew\n\n'])).toBe(
      '\ufeffa\r\n<!-- quorate: x -->\r\n\r\nnew\r\n\r\n<!-- /quorate -->\r\nb',
    );
  });

  it('changes nothing if the content is the same, or its own result', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.oneof(line, block)),
        fc.constantFrom('\n', '\r\n'),
        (parts, ending) => {
          const page = parts.flat().join(ending);
          const found = markedBlocks(page);
          fc.pre(found.ok && found.blocks.length > 0);
          const { blocks } = found;
          const same = blocks.map(({ content }) => content);
          expect(replaceBlockContents(page, blocks, same)).toBe(page);
          const fresh = blocks.map((_, at) => `\nnew ${at}\n\n`);
          const after = replaceBlockContents(page, blocks, fresh);
          expect(blocksOf(after).map(({ content }) => content)).toEqual(fresh);
        },
      ),
    );
  });
});
