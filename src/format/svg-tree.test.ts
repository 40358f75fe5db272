import { expect, it } from 'vitest';
import { parseSvg, svgTextOf } from './svg-tree.ts';

it('reads elements, attributes and texts', () => {
  const tree = parseSvg(
    '<?xml version="1.0"?><svg a="1 &amp; &quot;2&quot;"><g/><!-- <b> --><text x="1">a&nbsp;&lt;<tspan>b&#35;&#x41;</tspan></text></svg>\n',
  );
  expect(tree?.attributes).toEqual({ a: '1 & "2"' });
  const [group, text] = tree?.children ?? [];
  expect(group).toEqual({ name: 'g', attributes: {}, children: [] });
  expect(typeof text === 'object' && svgTextOf(text)).toBe('a\u00a0<b#A');
});

it.each(['', 'text', '<svg>', '<svg></g></svg>', '<svg a=1></svg>', '<g></g>', '<svg></svg><'])(
  'refuses %j',
  (markup) => {
    expect(parseSvg(markup)).toBeUndefined();
  },
);
