import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const stored = join(import.meta.dirname, '../../import/two-way/__fixtures__/0.14.0/traffic.mmd');
const old = readFileSync(stored, 'utf8');

beforeAll(async () => {
  await runCli('new --template stacked-3-zones -o a.yaml');
});

it.each([
  ['a.md', '<!-- quorate: a.yaml design -->', '<!-- /quorate -->'],
  ['a.mdx', '{/* quorate: a.yaml design */}', '{/* /quorate */}'],
])('redraws a block of an earlier release in %s', async (file, begin, end) => {
  const head = `---\ntitle: Mine\n---\n\n${begin}\n\n\`\`\`mermaid\n`;
  writeFileSync(file, `${head}${old}\`\`\`\n\n${end}\n`);
  expect((await runCli(`render --check ${file}`)).status).toBe(1);
  await runCli(`render --update ${file}`);
  expect(readFileSync(file, 'utf8')).toContain(`${head}---\ntitle: "`);
  expect((await runCli(`render --check ${file}`)).status).toBe(0);
  expect((await runCli(`diff a.yaml ${file}`)).out).toContain('No differences');
});

it('replaces a text without a checksum, with or without front matter, and saves a copy', async () => {
  const texts = [old, (await runCli('render a.yaml --view etcd')).out];
  for (const text of texts) {
    writeFileSync('b.mmd', text);
    expect((await runCli('render a.yaml -o b.mmd')).status).toBe(0);
    const copies = readdirSync('.quorate').map((name) => readFileSync(`.quorate/${name}`, 'utf8'));
    expect(copies).toContain(text);
  }
});
