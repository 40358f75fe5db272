import type { FileNotes } from '../text/notes.ts';
import type { HaproxyLine } from './haproxy-syntax.ts';

/** The lines of a frontend that choose a backend. */
export function backendRules(lines: readonly HaproxyLine[]): HaproxyLine[] {
  return lines.filter(({ words }) => words[0] === 'default_backend' || words[0] === 'use_backend');
}

/** Lists the rules for `backend` as left out if each has a condition, because Quorate evaluates no ACLs. */
export function reportConditionalBackend(
  lines: readonly HaproxyLine[],
  backend: string | undefined,
  notes: FileNotes,
): void {
  const rules = backendRules(lines).filter(({ words }) => words[1] === backend);
  if (!rules.every(({ words }) => words[2] === 'if' || words[2] === 'unless')) return;
  for (const { line, words } of rules)
    notes.leaveOut(line, 'unjudged', `${words.slice(0, 3).join(' ')} …`);
}
