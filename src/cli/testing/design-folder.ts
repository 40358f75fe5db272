import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { runCli } from './run-here.ts';

/** Gives each test a new folder with `ha.topology.json`. It is not the working folder. */
export function folderWithDesign(design: Topology) {
  let folder: string;
  const at = (name: string): string => join(folder, name);
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-render-'));
    writeFileSync(at('ha.topology.json'), writeDocument(design));
  });
  afterEach(() => rmSync(folder, { recursive: true }));
  const quorate = (...words: string[]) => runCli(words.map((word) => `"${word}"`).join(' '));
  return { at, quorate };
}
