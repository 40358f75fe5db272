import { describe, expect, it } from 'vitest';
import { hostileDesign, stubRenderJob } from '../../testing/outputs/doc-job.ts';
import { pictureFileKind, readPictureFile } from '../../import/open/picture-file.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { DocJob, FormatId } from './doc-format.ts';
import { docFormats, exportMermaidAs } from './registry.ts';
import { svgSize } from './picture-size.ts';

async function writeAsText(format: FormatId, from: DocJob): Promise<string> {
  const { content } = await docFormats[format].write(from);
  return typeof content === 'string' ? content : Buffer.from(content).toString('latin1');
}

const pictures = ['svg', 'png', 'pdf', 'html', 'asciidoc'] as const;

describe.each(pictures)('%s', (id) => {
  it('contains its design, and opens as the same', async () => {
    const { content } = await docFormats[id].write(stubRenderJob(hostileDesign));
    const bytes = Uint8Array.from(Buffer.from(content as Uint8Array));
    const name = `design.${docFormats[id].extension}`;
    expect(pictureFileKind(bytes, name)).toBe(id);
    const [read, ...others] = readPictureFile(bytes, name);
    expect(others).toEqual([]);
    expect(read).toMatchObject({ ok: true, topology: hostileDesign });
  });

  it('contains no design if turned off, and says so when opened', async () => {
    const { content } = await docFormats[id].write(stubRenderJob(hostileDesign, { carry: false }));
    const bytes = Uint8Array.from(Buffer.from(content as Uint8Array));
    expect(Buffer.from(bytes).toString('latin1')).not.toContain('quorate1:');
    const [read] = readPictureFile(bytes, 'x');
    const said = read?.ok === false ? renderMessage(read.message, 'en') : '';
    expect(said).toContain('does not contain a Quorate design');
  });

  it('contains the design with its secrets masked, and says so', async () => {
    const withPassword = (rootPassword: string) => ({ ...hostileDesign, vault: { rootPassword } });
    const job = stubRenderJob(withPassword('hunter2'));
    expect(await writeAsText(id, job)).toBe(
      await writeAsText(id, stubRenderJob(withPassword('***'))),
    );
    const { notes } = await exportMermaidAs(id, job);
    expect(notes.map((note) => renderMessage(note, 'en')).join()).toContain(
      'the secret at vault.rootPassword ',
    );
  });

  it('is the same each time', async () => {
    const [one, two] = [
      await writeAsText(id, stubRenderJob(hostileDesign)),
      await writeAsText(id, stubRenderJob(hostileDesign)),
    ];
    expect(one).toBe(two);
  });
});

it('pdf is one page with the design as an attachment', async () => {
  const pdf = await writeAsText('pdf', stubRenderJob(hostileDesign));
  expect(pdf).toMatch(/^%PDF-1\.\d/);
  expect(pdf).toContain('/EmbeddedFiles');
  const { width, height } = svgSize(await writeAsText('svg', stubRenderJob(hostileDesign)))!;
  expect(pdf).toContain(`/MediaBox [ 0 0 ${0.75 * width} ${0.75 * height} ]`);
  expect(pdf).not.toMatch(/CreationDate|ModDate/);
});
