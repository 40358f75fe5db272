import { describe, expect, it } from 'vitest';
import { mermaidLabel } from '../../format/mermaid-label.ts';
import { parseSvg, svgTextOf, type ParsedSvgElement } from '../../format/svg-tree.ts';
import { widthInWidestFont } from '../drawn/any-font.ts';
import { pictureColours } from '../drawn/colours.ts';
import { drawMermaid } from './draw-mermaid.ts';
import { grounds, type PaintTheme } from './grounds.ts';
import { PictureError } from './painter.ts';

function withDescendants(element: ParsedSvgElement | string): ParsedSvgElement[] {
  return typeof element === 'string' ? [] : [element, ...element.children.flatMap(withDescendants)];
}

/** Draws the statements as a flowchart, and returns its elements with the given name. */
async function drawnElements(name: string, statements: string, theme: PaintTheme = 'light') {
  const svg = parseSvg(await drawMermaid(`flowchart LR\n${statements}`, theme))!;
  return withDescendants(svg).filter((each) => each.name === name);
}

const textsOf = async (statements: string): Promise<string[]> =>
  (await drawnElements('text', statements)).map(svgTextOf);

describe('labels', () => {
  it.each(['Hall #1', 'Hall "blue" & <b>', '3 [spare]; x', '&quot; #35;', '$$x$$', 'fa:fa-user'])(
    'are drawn as they were typed: %s',
    async (name) => {
      const label = mermaidLabel(name);
      const text = `subgraph s[${label}]\n a[${label}] -->|${label}| b[${mermaidLabel(`${name}\n10.0.0.1`)}]\n end`;
      // A label can wrap at its spaces.
      expect((await textsOf(text)).join(' ')).toBe([name, name, name, name, '10.0.0.1'].join(' '));
    },
  );

  it('keep a DNS name and the title of a frame in one line', async () => {
    const name = 'master01.cluster11.berlin.example.org';
    const title = 'a rather long title of a box (2001:db8:1234:5678:9abc:def0:1234:5678)';
    expect(await textsOf(`subgraph s["${title}"]\n a["${name}"]\n end`)).toEqual([title, name]);
  });

  it('have one element for each line, also with several styles', async () => {
    const texts = await drawnElements('text', 'a["<b>api</b> server<br/><b>two</b>"]');
    expect(texts.map((each) => [svgTextOf(each), each.attributes['font-weight']])).toEqual([
      ['api server', undefined],
      ['two', 'bold'],
    ]);
  });

  it.each(['etcd.cluster.internal.illinois.example.org', '负载均衡器一号'])(
    'fit their shapes in the widest font: %s',
    async (name) => {
      const settings = '%%{init: {"flowchart": {"padding": 1, "minNodeWidth": 0}}}%%';
      const [shape] = await drawnElements('rect', `a["${name}"]\n${settings}`);
      expect(Number(shape!.attributes['width'])).toBeGreaterThan(
        widthInWidestFont(name, { size: 16 }),
      );
    },
  );
});

describe.each(['light', 'dark'] as const)('a picture in the theme %s', (theme) => {
  const { line, zone, frame, cards } = pictureColours[theme];

  it('has no ids, links, classes or variables', async () => {
    const text =
      'flowchart LR\na -->|x| b[(b)] o--x c{c} <-.-> d(((d)))\nclick a "https://example.org"';
    expect(await drawMermaid(text, theme)).not.toMatch(/\s(?:id|href|class|style)=|var\(|<a\b/);
  });

  it('has the theme’s colours, unless the text states others', async () => {
    const text = 'subgraph s\n a -->|x| b\n end\nstyle b fill:#f96,stroke-width:2px';
    expect(await drawnElements('rect', text, theme)).toMatchObject([
      { attributes: { fill: zone, stroke: frame } },
      { attributes: { fill: grounds[theme] } },
      { attributes: { fill: cards.host.fill, stroke: cards.host.edge } },
      { attributes: { fill: '#f96', 'stroke-width': '2' } },
    ]);
  });

  it('has lines with arrowheads, and no invisible lines', async () => {
    expect(
      await drawnElements('path', 'a -.-> b ~~~ c --- d\nlinkStyle 2 stroke:none', theme),
    ).toMatchObject([
      { attributes: { fill: 'none', stroke: line, 'stroke-dasharray': '2' } },
      { attributes: { fill: line } },
    ]);
  });
});

it('keeps the round corners of an outline, and gives its title the same colour', async () => {
  const text = 'subgraph path\n a\n end\nstyle path fill:none,stroke:#8b66bd,rx:16px';
  const [[outline], [title]] = await Promise.all([
    drawnElements('rect', text),
    drawnElements('text', text),
  ]);
  expect(outline!.attributes).toMatchObject({ rx: '16', fill: 'none', stroke: '#8b66bd' });
  expect(title!.attributes['fill']).toBe('#8b66bd');
});

it('explains why a text cannot be drawn', async () => {
  await expect(drawMermaid('flowchart LR\na -->', 'light')).rejects.toThrow(PictureError);
});
