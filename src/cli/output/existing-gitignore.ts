/** What an export does with a `.gitignore` that is already in its folder. */
import { commonPatterns } from '../../bundle/documents/gitignore.ts';
import { message, type Message } from '../../design/model/message.ts';
import { isFromQuorate } from './quorate-header.ts';
import { isSameContent, type ReplaceDecision } from './write-output.ts';

const keptWithout = {
  en: 'Your {file} was kept, but it is missing {patterns}. Add {count|this line|these lines} so that secrets are not committed to git.',
};

/**
 * A file with patterns of the user is never replaced, because git could then publish those files.
 * It is refused if it lacks a pattern for keys, and otherwise kept.
 */
export function decideGitignoreOverwrite(existing: string, next: string): ReplaceDecision {
  if (isSameContent(existing, next)) return 'replace';
  const missing = patternsOnlyIn(next, existing);
  const hasOwnPatterns = patternsOnlyIn(existing, next).length > 0;
  if (missing.some((pattern) => !commonPatterns.includes(pattern)))
    return hasOwnPatterns ? 'refuse' : 'replace';
  return missing.length > 0 && !hasOwnPatterns && isFromQuorate(existing) ? 'replace' : 'keep';
}

/** Names the common patterns that a kept file lacks. `private` counts for `/private/`. */
export function keptGitignoreNotes(file: string, existing: string): Message[] {
  const bare = (pattern: string): string => pattern.replace(/^\/|\/$/g, '');
  const present = new Set(patternsOf(existing).map(bare));
  const patterns = commonPatterns.filter((pattern) => !present.has(bare(pattern)));
  const count = patterns.length;
  return count === 0 ? [] : [message(keptWithout, { file, patterns, count })];
}

function patternsOnlyIn(text: string, other: string): string[] {
  const known = new Set(patternsOf(other));
  return patternsOf(text).filter((pattern) => !known.has(pattern));
}

function patternsOf(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trim());
  return lines.filter((line) => line !== '' && !line.startsWith('#'));
}
