import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { awkwardText } from '../testing/generators/awkward-text.ts';
import { svgElement, singleLineSvgTag, svgMarkup } from './svg-element.ts';

it('writes each element on its own line, and texts that are never markup', () => {
  const picture = svgElement(
    'svg',
    { width: 10.04, class: undefined, id: '"<&' },
    svgElement('text', { x: 1 }, '</text><script>"a\n&'),
    svgElement('rect', {}),
  );
  expect(svgMarkup(picture)).toBe(
    [
      '<svg width="10" id="&quot;&lt;&amp;">',
      '<text x="1">&lt;/text&gt;&lt;script&gt;"a &amp;</text>',
      '<rect/>',
      '</svg>',
      '',
    ].join('\n'),
  );
});

it('writes an element on one line, whose text is never markup or an attribute', async () => {
  expect(singleLineSvgTag('g', { x: 1.26, y: undefined })).toBe('<g x="1.3"/>');
  await fc.assert(
    fc.property(awkwardText(), (text) => {
      const line = singleLineSvgTag('text', { title: text }, text);
      expect(line).toMatch(/^<text title="[^"<>]*"(?:\/>|>[^"<>]*<\/text>)$/);
      expect(line.replaceAll(/&(?:amp|lt|gt|quot|#39);/g, '')).not.toContain('&');
    }),
  );
});
