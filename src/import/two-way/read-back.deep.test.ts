import { describe, expect, it } from 'vitest';
import { appendDesignComment, carriedDrawingOf } from '../../picture/mermaid/design-comment.ts';
import { stubRenderJob } from '../../testing/outputs/doc-job.ts';
import { topology } from '../../testing/topology-builder.ts';
import { drawView, viewOf } from '../../picture/mermaid/registry.ts';
import { viewIds } from '../../picture/mermaid/view.ts';
import { viewOptions } from '../../picture/mermaid/view-options.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { importMermaidFile } from '../mermaid/mermaid-file.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { docFormats } from '../../picture/files/registry.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';
import { restoreEmbeddedDesigns } from './read-back.ts';

const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
const index = indexTopology(design);
const options = viewOptions(index, viewOf('traffic'), { language: 'zh' });
const { text } = appendDesignComment(
  drawView(index, 'traffic', options),
  encodeTopology(design),
  carriedDrawingOf(index, 'traffic', options),
);

async function importMarkdownPage(
  content: string,
): Promise<{ designs: Topology[]; notes: string[] }> {
  const read = await importMermaidFile(content, 'page.md');
  const restored = await restoreEmbeddedDesigns(content, read);
  const found = restored.flatMap(({ result }) => (result.ok ? [result.design] : []));
  return {
    designs: found.map((each) => each.topology),
    notes: found.flatMap((each) => each.notes.map((note) => renderMessage(note, 'en'))),
  };
}

it('restores the same design from an exported text', async () => {
  expect(await importMarkdownPage(text)).toEqual({ designs: [design], notes: [] });
});

it('opens one block of a page as its design, the others as drawings', async () => {
  const drawing = 'flowchart LR\nlb --> m1(master-1)\nm1 --> etcd';
  const page = `# A\n\n\`\`\`mermaid\n${text}\`\`\`\n\n# B\n\n\`\`\`mermaid\n${drawing}\n\`\`\`\n`;
  const { designs } = await importMarkdownPage(page);
  expect(designs).toHaveLength(2);
  expect(designs[0]).toEqual(design);
  expect(designs[1]?.hosts).not.toEqual(design.hosts);
});

it('names applied edits in the short report, so that a misspelt zone is seen', async () => {
  const edited = text.replace(/(?<=\("?)master-1(?=[<)])/, 'alpha');
  const read = await importMermaidFile(edited, 'page.md');
  const [restored] = await restoreEmbeddedDesigns(edited, read);
  const { guesses = [], notes } = restored!.result.design!;
  expect(guesses).not.toEqual([]);
  expect(guesses).toEqual(notes);
});

it('applies edits in the text, and names them', async () => {
  const { designs, notes } = await importMarkdownPage(
    text.replace(/(?<=\("?)master-1(?=[<)])/, 'alpha'),
  );
  expect(designs[0]?.components.find(({ id }) => id === 'm1')?.name).toBe('alpha');
  expect(designs[0]?.layout).toEqual(design.layout);
  expect(designs[0]?.hosts[2]).toEqual({ ...design.hosts[2], name: 'alpha' });
  expect([...new Set(notes)]).toEqual(['From the edited text: Rename master-1 to alpha']);
});

it('says that an edit of a style changes nothing', async () => {
  const { designs, notes } = await importMarkdownPage(text.replace('fill:#fff', 'fill:#eee'));
  expect(designs).toEqual([design]);
  expect(notes).toEqual([expect.stringContaining('opened unchanged')]);
});

it('reads a damaged text as a drawing, and says so', async () => {
  const { designs, notes } = await importMarkdownPage(text.trimEnd().slice(0, -40));
  expect(designs[0]?.components.length).toBeGreaterThan(0);
  expect(notes[0]).toMatch(
    /The diagram was imported, but the design embedded in its comments was not: .*damaged/,
  );
});

it('returns a drawing with a syntax error for correction', async () => {
  const broken = text.replace('flowchart TD', 'flowchart TD\nx[[[');
  const read = await importMermaidFile(broken, 'page.mmd');
  const [candidate] = await restoreEmbeddedDesigns(broken, read);
  expect(candidate?.result).toMatchObject({ ok: false, failure: { line: 2 } });
});

it('opens a page with the design in a comment after the diagram', async () => {
  const { content } = await docFormats.markdown.write(stubRenderJob(design));
  const page = `# A\n\n${content.toString()}\n# B\n`;
  for (const copy of [page, page.replaceAll('\n', '\r\n'), page.replace(/^/gm, '> ')]) {
    expect(await importMarkdownPage(copy)).toEqual({ designs: [design], notes: [] });
  }
});

describe.each(viewIds)('a master with a misleading name, in the view %s', (view) => {
  const misnamed = {
    ...design,
    components: design.components.map((each) =>
      each.id === 'm3' ? { ...each, name: 'master-5' } : each,
    ),
  };
  const drawn = indexTopology(misnamed);
  const asked = viewOptions(drawn, viewOf(view), { language: 'en' });
  const exported = (diagram = drawView(drawn, view, asked)): string =>
    appendDesignComment(diagram, encodeTopology(misnamed), carriedDrawingOf(drawn, view, asked))
      .text;

  it('is drawn with the name of its host, and opens as the same design', async () => {
    expect(exported()).not.toContain('master-5');
    expect(await importMarkdownPage(exported())).toEqual({ designs: [misnamed], notes: [] });
  });
});
