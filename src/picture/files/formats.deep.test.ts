// @vitest-environment jsdom
import { describe, expect, it } from 'vitest';
import { hostileDesign, stubRenderJob } from '../../testing/outputs/doc-job.ts';
import { mermaidDb } from '../../testing/imports/mermaid-db.ts';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';
import { stripDesignComments } from '../../testing/imports/strip-design-comments.ts';
import { readAnyFile } from '../../import/open/read-any-file.ts';
import { readDesignComment } from '../mermaid/design-comment.ts';
import { formatIds, type DocJob, type FormatId } from './doc-format.ts';
import { docFormats } from './registry.ts';

async function writeAsText(format: FormatId, from: DocJob): Promise<string> {
  const { content } = await docFormats[format].write(from);
  return typeof content === 'string' ? content : Buffer.from(content).toString('latin1');
}

it.each(formatIds)('%s has its own name as id', (id) => {
  expect(docFormats[id].id).toBe(id);
});

it('tells screen readers what the diagram shows', () => {
  const design = topology('Shop').loadBalancers(2).stacked(1).build();
  const text = stubRenderJob(design).diagram.text;
  expect(text).toMatch(
    /^flowchart TD\naccTitle: Shop · Cluster\naccDescr: 2 load balancers, 1 master, 1 etcd member\n[^]*^quorate-verdict\[.Fails if lb-1 is lost: /m,
  );
  expect(stubRenderJob(design, { language: 'zh', noTitle: true }).diagram.text).toContain(
    'accDescr: 2 台负载均衡器、1 个 master、1 个 etcd 成员\n',
  );
  expect(stubRenderJob(topology().build(), { noTitle: true }).diagram.text).not.toContain(
    'accDescr',
  );
});

describe('text for pages', () => {
  it('is the diagram inside the markup of its format', async () => {
    const from = stubRenderJob(hostileDesign);
    const plain = await writeAsText('mermaid', from);
    const page = from.diagram.text;
    expect(stripDesignComments(plain)).toBe(page);
    const back = readDesignComment(plain, 'x.mmd')?.design;
    expect(back?.ok === true && encodeTopology(back.topology)).toBe(from.carried?.word);
    const design = plain.slice(page.length).trimEnd().replace(/^%% /gm, '');
    expect(await writeAsText('markdown', from)).toBe(
      `\`\`\`mermaid\n${page}\`\`\`\n<!-- ${design}\n-->\n`,
    );
    expect(await writeAsText('asciidoc', from)).toBe(
      `[mermaid]\n....\n${page}....\n${design.replace(/^/gm, '// ')}\n`,
    );
    const hugo = await writeAsText('hugo', from);
    expect(hugo.startsWith(`{{< mermaid >}}\n${page}%% quorate1-view:`)).toBe(true);
    expect(hugo.endsWith('\n{{< /mermaid >}}\n')).toBe(true);
    expect((await mermaidDb(plain)).getVertices().size).toBeGreaterThan(4);
  });

  it('contains nothing that starts or ends a shortcode, fence or block', async () => {
    const lines = (await writeAsText('mermaid', stubRenderJob(hostileDesign))).split('\n');
    for (const line of lines) {
      expect(line).not.toMatch(/\{\{|\}\}|^\.{4}|```|<(?!br\/>)/);
    }
  });

  it('omits the design if the text would be too long to draw, and says so', async () => {
    const large = topology().stacked(3).workers(2).build();
    large.metadata.description = Array.from({ length: 40_000 }, (_, n) => `${n * 7919}`).join(' ');
    const { content, notes } = await docFormats.mermaid.write(stubRenderJob(large));
    expect(content.toString().includes('quorate1:')).toBe(false);
    expect(notes.map((note) => renderMessage(note, 'en')).join()).toContain(
      'design is not embedded',
    );
  });
});

it.each(['markdown', 'asciidoc'] as const)('adds no note to a long diagram in %s', async (id) => {
  const from = stubRenderJob(topology().stacked(21).loadBalancers(2).build());
  expect((await docFormats[id].write(from)).notes).toEqual(from.diagram.notes);
});

describe('the front matter of a text', () => {
  const design = topology('Shop: #1 --- EU').zones(3).loadBalancers(2).stacked(3).build();
  const opened = async (text: string, name: string) => {
    const reading = await readAnyFile(new TextEncoder().encode(text), name);
    return 'candidates' in reading ? reading.candidates[0]?.result.design : undefined;
  };

  it.each(['mermaid', 'markdown', 'hugo'] as const)('is read from a pasted %s', async (format) => {
    const whole = await writeAsText(format, stubRenderJob(design));
    const drawn = await writeAsText(format, stubRenderJob(design, { carry: false }));
    const copies = [
      (text: string) => text,
      (text: string) => `\n${text}`.replaceAll('\n', '\r\n'),
      (text: string) => text.replaceAll(/^/gm, '  '),
    ];
    for (const copy of copies) {
      expect(await opened(copy(whole), 'pasted')).toMatchObject({ topology: design, notes: [] });
      expect((await opened(copy(drawn), 'pasted'))?.name).toMatch(/^Shop.*EU$/);
    }
  });
});

describe('svg', () => {
  it("follows the reader's theme if it contains both", async () => {
    const both = await writeAsText('svg', stubRenderJob(hostileDesign, { theme: 'both' }));
    expect(both).toMatch(
      /<style>@media \(prefers-color-scheme: dark\)\{\s*\.dark-fill-e4e8ee\{fill:#e4e8ee\}\s*\.dark-fill-14171f\{fill:#14171f\}/,
    );
    expect(both).toMatch(/^<svg [^>]*class="dark-fill-e4e8ee"[^>]* fill="#1a1f27"/);
    expect(both).toMatch(/<rect class="dark-fill-14171f"[^>]* fill="#ffffff"/);
    const dark = await writeAsText('svg', stubRenderJob(hostileDesign, { theme: 'dark' }));
    expect(dark).not.toContain('@media');
    expect(dark).toMatch(/<rect [^>]*fill="#14171f"/);
  });

  it('is well-formed, has a title and a ground', async () => {
    const svg = await writeAsText('svg', stubRenderJob(hostileDesign));
    const parsed = new DOMParser().parseFromString(svg, 'image/svg+xml');
    expect(parsed.querySelector('parsererror')).toBeNull();
    expect(parsed.querySelector('title')?.textContent).toContain('<script>alert(1)</script>');
    expect(parsed.querySelectorAll('script')).toHaveLength(0);
    expect(parsed.querySelector('rect')?.getAttribute('width')).toBe(
      parsed.documentElement.getAttribute('width'),
    );
  });
});

it('html runs no scripts and loads nothing, whatever the names', async () => {
  const html = await writeAsText('html', stubRenderJob(hostileDesign, { theme: 'both' }));
  const page = new DOMParser().parseFromString(html, 'text/html');
  expect(page.querySelectorAll('script, iframe, img, link, object, [onload], [href]')).toHaveLength(
    0,
  );
  expect(page.querySelector('meta[http-equiv]')?.getAttribute('content')).toContain(
    "default-src 'none'",
  );
  expect(page.title).toContain('<script>alert(1)</script>');
  expect(page.querySelectorAll('figure > svg')).toHaveLength(1);
});
