import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const marks = '\u061c\u200b\u200e\u200f\u202a\u202c\u2060\u2066\u2069\ufeff';

beforeAll(() => {
  const design = topology(`Sh${marks}op`).zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100');
  const marked = design.with((document) => {
    document.cluster.clusterName = 'pr\u200bod';
    for (const zone of document.failureDomains) zone.name += `${marks} می\u200cشود`;
  });
  writeFileSync('a.json', writeDocument(marked.build()));
});

it.each([
  'render a.json',
  'render a.json --view zones --format asciidoc',
  'render a.json --view canvas --format html',
  'render a.json --view canvas --format drawio',
  'check a.json --format markdown',
])('drops invisible marks and keeps joiners in %s', async (line) => {
  const { out } = await runCli(line);
  expect(out).toContain('Shop');
  expect(out).toMatch(/\u200c|#8204;/);
  expect(out).not.toMatch(new RegExp(`[${marks}\ufffd]|#65533;`));
});

it('keeps the cluster name that installed hosts have', async () => {
  await runCli('export a.json -o out');
  const configs = globSync('out/**/*.yaml').map((file) => readFileSync(file, 'utf8'));
  expect(configs.join()).toMatch(/clusterName: "?pr\ufffdod/);
});
