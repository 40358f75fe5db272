import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { docFormats } from '../../picture/files/registry.ts';
import { prepareMermaidExport } from '../../picture/files/job.ts';
import { withServices } from '../../testing/designs/with-services.ts';
import { quickPainter } from '../../testing/outputs/doc-job.ts';
import { importMermaidFile } from '../mermaid/mermaid-file.ts';
import { restoreEmbeddedDesigns } from './read-back.ts';

async function readBack(carry: boolean, edit = (text: string): string => text) {
  const job = prepareMermaidExport(indexTopology(withServices), 'context', { carry }, quickPainter);
  const text = edit((await docFormats.mermaid.write(job)).content.toString());
  return (await restoreEmbeddedDesigns(text, await importMermaidFile(text, 'a.mmd')))[0]!.result;
}

it('opens the view Context as its design', async () => {
  expect((await readBack(true)).design).toMatchObject({ topology: withServices, notes: [] });
});

it.each([
  [/3 masters/g, '5 masters'],
  [/2 workers/g, '9 workers'],
  [/^flowchart .*/m, '$&\nm4[master-4] --> quorate-context'],
  [/^.*service-harbor.*\n/gm, ''],
])('says that the edit of %s changes nothing', async (from, to) => {
  const { design } = await readBack(true, (text) => text.replace(from, to));
  expect(design?.topology).toEqual(withServices);
  expect(design?.notes.map((each) => renderMessage(each, 'en')).join()).toMatch(
    /^Editing the “Context” view/,
  );
});

it('reads no host from the view Context without its design', async () => {
  const result = await readBack(false);
  expect(!result.ok && renderMessage(result.failure.message, 'en')).toMatch(/no hosts to import/);
  expect(result.design?.topology).toMatchObject({ hosts: [], endpoints: [] });
});
