import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { PictureNames } from './picture-names.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-pictures-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** The picture file names for `designs`, if one new page shows them in this order. */
async function pictureNamesFor(...designs: string[]): Promise<string[]> {
  const page = join(folder, 'page.md');
  const blocks = designs.map((each) => `<!-- quorate: ${each} view=canvas -->\n<!-- /quorate -->`);
  writeFileSync(page, blocks.join('\n\n'));
  const names = new PictureNames();
  return Promise.all(designs.map((each) => names.nameFor(page, [each, '--view', 'canvas'])));
}

it('puts a folder in front of the name, but leaves the design next to the page its own', async () => {
  expect(await pictureNamesFor('../other/topology.json', 'topology.json')).toEqual([
    'other-topology.svg',
    'topology.svg',
  ]);
  expect(await pictureNamesFor('prod/cluster.json', 'staging/cluster.json')).toEqual([
    'cluster.svg',
    'staging-cluster.svg',
  ]);
});
