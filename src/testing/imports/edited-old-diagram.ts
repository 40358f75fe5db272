import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const stored = join(import.meta.dirname, '../../import/two-way/__fixtures__/0.6.0/cluster.mmd');

/** A text that version 0.6 drew, in which a user has renamed `master-2` to `athos`. */
export const editedOldDiagram = {
  name: 'old.mmd',
  content: readFileSync(stored, 'utf8').replaceAll(/(?<=["n] ?)master-2(?=<)/g, 'athos'),
};
