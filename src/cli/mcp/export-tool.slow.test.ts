import { appendFileSync, readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { messageRenderer } from '../edit/voice.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { exportTool } from './export-tool.ts';

workInEmptyFolder();

const callExport = async (input: {
  file: string;
  to?: string;
  options?: object;
}): Promise<string> => {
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
  await expect(callExport({ file: copies?.[0] ?? '' })).rejects.toThrow(
    'one of the user’s backups',
  );
  await expect(callExport({ file: 'a.yaml', to: '.quorate/b.mmd' })).rejects.toThrow('hidden');
});

it('writes Config files, and keeps Install scripts once an option has named them', async () => {
  await runCli('new --template single-master -o one.yaml');
  const hasScript = async (options?: object): Promise<boolean> => {
    await callExport({ file: 'one.yaml', to: 'kind.zip', ...(options && { options }) });
    return 'setup.sh' in unzipSync(readFileSync('kind.zip'));
  };
  expect(await hasScript()).toBe(false);
  expect(await hasScript({ 'install-scripts': true })).toBe(true);
  expect(await hasScript()).toBe(true);
  expect(await hasScript({ 'config-files': true })).toBe(false);
  await expect(hasScript({ 'config-files': true, 'install-scripts': true })).rejects.toThrow(
    'two different bundles',
  );
  await expect(hasScript({ theme: 'dark' })).rejects.toThrow('The only options are');
});

it('says first and last that the files of a design with an error must not be installed', async () => {
  await runCli('new --template stacked-3-zones --set master-2.addresses=10.0.0.999 -o wrong.yaml');
  expect(await callExport({ file: 'wrong.yaml', to: 'wrong' })).toMatch(
    /^Wrote wrong, but its files must not be installed[^]*10\.0\.0\.999.*\nNext, fix .*$/,
  );
});
