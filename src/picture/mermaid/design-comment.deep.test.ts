import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';
import { diagramLimits } from './drawing.ts';
import { drawView, viewOf } from './registry.ts';
import { viewOptions } from './view-options.ts';
import { viewIds, type Diagram, type ViewId } from './view.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';
import { publishableDesign } from '../../design/model/secrets/publishable-design.ts';
import { stripDesignComments } from '../../testing/imports/strip-design-comments.ts';
import {
  designCommentLines,
  readDesignComment,
  appendDesignComment,
  carriedDrawingOf,
} from './design-comment.ts';

function drawWithAndWithoutDesign(
  design: Topology,
  view: ViewId,
): { plain: Diagram; full: Diagram } {
  const index = indexTopology(design);
  const options = viewOptions(index, viewOf(view), { language: 'en' });
  const plain = drawView(index, view, options);
  return {
    plain,
    full: appendDesignComment(
      plain,
      encodeTopology(design),
      carriedDrawingOf(index, view, options),
    ),
  };
}

const small = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();

it("restores any design from any view, without changing Mermaid's result", async () => {
  await fc.assert(
    fc.property(arbitraryTopology(), fc.constantFrom(...viewIds), async (design, view) => {
      const { plain, full } = drawWithAndWithoutDesign(design, view);
      expect(await flowchartOf(full.text)).toEqual(await flowchartOf(plain.text));
      const back = readDesignComment(full.text, 'x.mmd');
      if (back?.design.ok !== true) throw new Error('was not read');
      expect(back.design.topology).toEqual(publishableDesign(design));
      expect(encodeTopology(back.design.topology)).toBe(encodeTopology(design));
      expect(back.drawn?.view).toBe(view);
      expect(stripDesignComments(full.text)).toBe(plain.text);
    }),
  );
});

it('has no line with two hyphens, which XML forbids in a comment', () => {
  const index = indexTopology(small);
  const options = viewOptions(index, viewOf('cluster'), { language: 'en' });
  const lines = designCommentLines(
    '',
    'quorate1:ab---c',
    carriedDrawingOf(index, 'cluster', options),
  );
  expect(lines.slice(2)).toEqual(['quorate1:ab-', 'quorate1+-', 'quorate1+-c']);
});

it('survives indentation, CRLF, quoting and blank lines', () => {
  const { full } = drawWithAndWithoutDesign(small, 'cluster');
  for (const copied of [
    full.text.replaceAll('\n', '\r\n'),
    full.text.replace(/^/gm, '    '),
    full.text.replace(/^/gm, '> '),
    full.text.replaceAll('\n', '  \n\n'),
    `\`\`\`mermaid\n${full.text}\`\`\`\n`,
  ]) {
    const back = readDesignComment(copied, 'x.md');
    expect(back?.design.ok === true && back.design.topology).toEqual(small);
  }
});

it('consists of short lines of safe characters', () => {
  const { plain, full } = drawWithAndWithoutDesign(small, 'cluster');
  const lines = full.text.slice(plain.text.length).trimEnd().split('\n');
  expect(lines[0]).toBe('%% quorate1-view:cluster,layers,TD,en,roles,zone,colours,api');
  for (const line of lines) expect(line).toMatch(/^%% quorate1[:+-][A-Za-z0-9_:,-]{1,84}$/);
});

it("is omitted if the text would exceed Mermaid's limit, with a note", () => {
  const wide = topology().zones(3).stacked(400).workers(2000).build();
  const { plain, full } = drawWithAndWithoutDesign(wide, 'cluster');
  expect(full.text).toBe(plain.text);
  expect(full.text.length).toBeLessThanOrEqual(diagramLimits.characters);
  expect(renderMessage(full.notes.at(-1) ?? { text: { en: '' } }, 'en')).toMatch(
    'The design is not embedded',
  );
});

it('is not found in long texts that only look like it', () => {
  const gap = ' '.repeat(500_000);
  expect(readDesignComment(`%% quorate1:${gap}a b`, 'x')).toBeUndefined();
  expect(readDesignComment(`${gap}%%${gap}quorat`, 'x')).toBeUndefined();
});

it('reports a damaged comment, and uses the first of two', () => {
  const { full } = drawWithAndWithoutDesign(small, 'cluster');
  const cut = readDesignComment(full.text.slice(0, -200), 'x.mmd');
  expect(cut?.design.ok).toBe(false);
  const two = readDesignComment(
    `${full.text}${drawWithAndWithoutDesign(topology().build(), 'etcd').full.text}`,
    'x',
  );
  expect(two?.design.ok === true && two.design.topology).toEqual(small);
  const newer = readDesignComment('flowchart LR\n%% quorate9:abc\n', 'x.mmd');
  expect(newer?.design.ok === false && renderMessage(newer.design.message, 'en')).toMatch('newer');
  expect(readDesignComment('flowchart LR\n%% quorate is good\n', 'x')).toBeUndefined();
});
