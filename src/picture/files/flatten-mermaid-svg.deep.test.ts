import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { pictureColours } from '../drawn/colours.ts';
import { drawView } from '../mermaid/registry.ts';
import { drawMermaid } from './draw-mermaid.ts';

const design = topology()
  .zones(2)
  .domain('rack', 'r1', 'zone-a')
  .loadBalancers(2)
  .stacked(3, { in: ['r1', 'zone-b'] })
  .vip('10.0.0.100');

it.each([
  ['failure-domains', 'rack r1'],
  ['load-balancing', 'lb-1'],
  ['etcd', 'A write needs 2 of 3 votes'],
] as const)(
  'gives a dark picture of %s light text and no white ground for “%s”',
  async (view, words) => {
    const svg = await drawMermaid(drawView(indexTopology(design.build()), view, {}).text, 'dark');
    const [head, ...lines] = svg.split('\n');
    expect(head).toContain(`fill="${pictureColours.dark.text}"`);
    expect(lines.find((line) => line.includes(`>${words}<`))).not.toContain('fill=');
    expect(svg).not.toContain('fill="#fff"');
  },
);
