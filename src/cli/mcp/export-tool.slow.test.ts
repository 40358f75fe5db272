import { appendFileSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { messageRenderer } from '../edit/voice.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { exportTool } from './export-tool.ts';

workInEmptyFolder();

const callExport = async (input: { file: string; to?: string }): Promise<string> => {
  const environment = { readStandardInput: async () => new Uint8Array(), print() {}, log() {} };
  const context = { environment, voice: messageRenderer('en'), written: new Map() };
  return (await exportTool.run(input, context)).join('\n');
};

it.each([
  ['out', 'out/README.md'],
  ['a.mmd', 'a.mmd'],
])('tells an agent where the edits of %s are, but takes no path there', async (to, edited) => {
  await runCli('new --template stacked-3-zones -o a.yaml');
  await callExport({ file: 'a.yaml', to });
  appendFileSync(edited, '  mine\n');
  const before = readFileSync(edited, 'utf8');
  const copies = (await callExport({ file: 'a.yaml', to })).match(/(?<=saved as ).+(?=\.$)/gm);
  expect(copies?.map((copy) => readFileSync(copy, 'utf8'))).toEqual([before]);
  await expect(callExport({ file: copies?.[0] ?? '' })).rejects.toThrow('saved copies');
  await expect(callExport({ file: 'a.yaml', to: '.quorate/b.mmd' })).rejects.toThrow('hidden');
});
