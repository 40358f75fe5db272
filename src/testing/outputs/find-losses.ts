import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { lossFunctions } from '../../bundle/install-script/losses.ts';

/**
 * Runs the check for losses on a program's folder, in which `next` would replace its main config.
 * @param files the files of that folder, by their path in it
 */
export function findLosses(
  program: 'haproxy' | 'nginx' | 'keepalived',
  files: Readonly<Record<string, string>>,
  next: string,
  drop = '',
): { readonly losses: string; readonly said: string } {
  const root = mkdtempSync(path.join(tmpdir(), 'quorate-losses-'));
  const config = `${root}/${program}/${program}.${program === 'haproxy' ? 'cfg' : 'conf'}`;
  try {
    for (const [name, text] of Object.entries({ ...files, '../next': next })) {
      const file = path.join(root, program, name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    const input = [
      'set -eu',
      ...lossFunctions,
      `drop=${drop}; find_losses ${config} ${root}/next; echo "$losses"`,
    ].join('\n');
    const lines = execFileSync('sh', { input, encoding: 'utf8' }).split('\n').slice(0, -1);
    return { losses: lines.at(-1) ?? '', said: lines.slice(0, -1).join('\n') };
  } finally {
    rmSync(root, { recursive: true });
  }
}
