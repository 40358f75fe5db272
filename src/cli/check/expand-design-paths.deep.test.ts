import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { expandDesignPaths } from './expand-design-paths.ts';

workInEmptyFolder();

const yaml = 'apiVersion: quorate/v3\nkind: Topology\n';
const json = '{"kind":"Topology","apiVersion":"quorate/v3"}';

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

it.each([
  ['prod.yaml', yaml, true],
  ['sites/PROD.YML', `# Ours\r\n---\r\napiVersion: "quorate/v3"\r\n`, true],
  ['prod.json', json, true],
  ['utf16.json', Buffer.from(`\uFEFF${json}`, 'utf16le'), true],
  ['latin1.yaml', Buffer.from(`# München\n${yaml}`, 'latin1'), true],
  ['newer.yaml', 'apiVersion: quorate/v9\n', true],
  ['merged.yaml', `${yaml}<<<<<<< HEAD\nhosts: []\n=======\n`, true],
  ['empty.topology.yaml', '', true],
  ['prod.yaml.bak', yaml, false],
  ['prod.bak.yaml', yaml, false],
  ['.quorate/prod.yaml', yaml, false],
  ['node_modules/x/prod.yaml', yaml, false],
  ['pod.yaml', 'apiVersion: v1\nkind: Pod\n', false],
  ['map.yaml', 'apiVersion: v1\ndata:\n  design: |\n    apiVersion: quorate/v3\n', false],
  ['report.json', `{"design":${json}}`, false],
  ['template.yaml', '{{ if .Values.x }}\n', false],
])('finds %s in a folder', async (name, content, isDesign) => {
  const folder = name.replaceAll(/\W/g, '_');
  write(join(folder, name), content);
  expect(await expandDesignPaths([folder])).toEqual([isDesign ? join(folder, name) : folder]);
});

it('fails a folder for a red design with any name', async () => {
  mkdirSync('clusters');
  await runCli('new --template stacked-3-zones -o clusters/a.topology.yaml');
  await runCli('new --template single-master -o clusters/prod.yaml');
  expect(await runCli('check clusters')).toMatchObject({
    status: 1,
    out: expect.stringContaining(`a red verdict in ${join('clusters', 'prod.yaml')}:`),
  });
});
