import { expect, it } from 'vitest';
import { svgElement, svgMarkup } from './svg-element.ts';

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
