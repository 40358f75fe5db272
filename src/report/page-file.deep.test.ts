import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templates } from '../design/model/templates/registry.ts';
import { tableBlock } from './blocks/block.ts';
import { printHtml } from './blocks/print-html.ts';
import { designSummaryPage } from './design-summary-page.ts';
import { designPageFile, type PageFormat } from './page-file.ts';

const template = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
const foot = { date: '1 May 2026', link: { label: 'Open', url: 'https://example.org/#q' } };

function printSummaryPage(format: PageFormat, description = ''): string {
  const topology = { ...template, metadata: { ...template.metadata, description } };
  return designPageFile(format, designSummaryPage(indexTopology(topology), 'en'), foot);
}

it.each(['markdown', 'html', 'asciidoc', 'hugo'] as const)('has the whole page as %s', (format) => {
  expect(printSummaryPage(format)).toMatch(
    /Survives the loss of any one host or zone[^]*What if[^]*Machines[^]*Network[^]*Connections[^]*Open problems[^]*1 May 2026.*example\.org/,
  );
  expect(printSummaryPage(format).includes('data:image/svg+xml;base64,')).toBe(
    format !== 'markdown',
  );
});

it('draws the design in Markdown with Mermaid, which GitHub shows', () => {
  expect(printSummaryPage('markdown')).toMatch(
    /^```mermaid\n(?:---\ntitle: .*\n---\n)?flowchart TD\n[^`]*master-1[^`]*\n```$/m,
  );
});

it('lets no note become a shortcode, a directive or an element', () => {
  expect(printSummaryPage('hugo', '{{< readfile "x" >}} {{% x %}}')).not.toContain('{{');
  expect(printSummaryPage('html', '<script>alert(1)</script>')).not.toContain('<script');
  for (const note of ['include::/etc/passwd[]', ':allow-uri-read: yes', 'WARNING: no', 'a:: b']) {
    expect(printSummaryPage('asciidoc', note)).not.toMatch(/^(?:include::|:allow|WARNING)|:: /m);
  }
});

it('lets LibreOffice start a new line between two addresses in Chinese', () => {
  const table = tableBlock([''], [[['10.0.1.0/24', '10.0.2.0/24']]]);
  expect(printHtml(table, 'zh')).toContain('10.0.1.0/24、 10.0.2.0/24');
});
