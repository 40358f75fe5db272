import { describe, expect, it } from 'vitest';
import { flattenMermaidSvg } from './flatten-mermaid-svg.ts';

const arrow =
  '<marker id="end" viewBox="0 0 10 10" refX="5" refY="5" markerWidth="8" markerHeight="8"><path d="M 0 0 L 10 5 L 0 10 z" style="stroke-width: 1;"></path></marker>';

/**
 * Wraps a fragment in a Mermaid-like SVG, and returns the inner lines that `flattenMermaidSvg` makes of it.
 */
function plainLines(inside: string): string[] {
  const drawn = `<svg id="q" viewBox="0 0 99.4 50"><style>#q{fill:red}</style>${arrow}<g>${inside}</g></svg>`;
  return flattenMermaidSvg(drawn, 'light', '"DejaVu Sans", serif')
    .trimEnd()
    .split('\n')
    .slice(1, -1);
}

const label = (...rows: string[]): string =>
  `<g class="label" transform="translate(0, -9.3)"><rect></rect><g><rect class="background" style="stroke: none"></rect><text y="-10.1" style="fill:#333 !important">${rows
    .map(
      (row, at) =>
        `<tspan x="0" y="${at * 1.1 - 0.1}em" dy="1.1em">${row
          .split(' ')
          .map((word, n) => `<tspan font-weight="normal">${n === 0 ? '' : ' '}${word}</tspan>`)
          .join('')}</tspan>`,
    )
    .join('')}</text></g></g>`;

describe('a plain picture', () => {
  it('has one element for each line of text, and none without size', () => {
    const node = `<g class="node default" transform="translate(10.04, 20)"><rect x="-5" y="-5" width="10" height="10" style="fill:#f96 !important"></rect>${label('api server', 'two')}</g>`;
    expect(plainLines(node)).toEqual([
      '<g transform="translate(10 20)">',
      '<rect x="-5" y="-5" width="10" height="10" fill="#f96" stroke="#b0b9c5"/>',
      '<text y="6.7" fill="#333">api server</text>',
      '<text y="24.3" fill="#333">two</text>',
      '</g>',
    ]);
  });

  it('draws the heads of arrows without references', () => {
    const line = (attributes: string): string =>
      `<g class="edgePaths"><path d="M0,0L0,20.123" ${attributes}></path></g>`;
    expect(plainLines(line('class="edge-pattern-dotted" marker-end="url(#end)"'))).toEqual([
      '<path d="M0,0L0,20.1" fill="none" stroke="#5f6775" stroke-dasharray="2"/>',
      '<path d="M4 16.1L0 24.1L-4 16.1Z" fill="#5f6775" stroke="#5f6775" stroke-width="0.8"/>',
    ]);
    expect(plainLines(line('class="edge-thickness-invisible"'))).toEqual([]);
    expect(plainLines(line('style="stroke:none;fill:none"'))).toEqual([]);
  });

  it('has a rectangle in place of a pill of many curves', () => {
    const points = Array.from({ length: 100 }, (_, at) => {
      const angle = (at / 100) * 2 * Math.PI;
      const side = Math.cos(angle) < 0 ? -20 : 20;
      return `${side + 10 * Math.cos(angle)} ${10 * Math.sin(angle)}`;
    });
    const d = `M${points.join(' L')}`;
    const pill = `<g class="node"><g class="basic"><path d="${d}" stroke="none" fill="#eee"></path><path d="${d}" stroke="#000" fill="none"></path></g></g>`;
    expect(plainLines(pill)).toEqual([
      '<rect x="-30" y="-10" width="60" height="20" rx="10" fill="#fffffe" stroke="#b0b9c5"/>',
    ]);
  });

  it('has the title of a box in its middle', () => {
    const box = `<g class="cluster"><rect x="8" y="8" width="40" height="40"></rect><g class="cluster-label" transform="translate(14, 8)">${label('zone')}</g></g>`;
    expect(plainLines(box)).toContain('<text x="28" y="14.7" fill="#333">zone</text>');
  });

  it('keeps the round corners of an outline, and gives its title the same colour', () => {
    const style = 'fill:none !important;stroke:#8b66bd !important;rx:16px !important';
    const box = `<g class="cluster"><rect style="${style}" width="40" height="40"></rect><g class="cluster-label"><text>path</text></g></g>`;
    expect(plainLines(box)).toEqual([
      '<rect x="0" y="0" width="40" height="40" rx="16" fill="none" stroke="#8b66bd"/>',
      '<text x="20" y="0" fill="#8b66bd">path</text>',
    ]);
  });

  it('leaves a picture that it cannot read as it is', () => {
    expect(flattenMermaidSvg('<svg>', 'dark', 'serif')).toBe('<svg>');
  });
});
