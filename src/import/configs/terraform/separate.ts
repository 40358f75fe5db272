import type { ConfigNote, GivenConfig } from '../facts.ts';
import type { ReadSource } from '../read-sources.ts';
import { leftOutNote } from '../text/notes.ts';
import { isTerraformSource, isTerraformState, terraformReader } from './terraform.ts';

/** What an import keeps of Terraform's states and plans. */
export interface States {
  readonly sources: readonly ReadSource[];
  /** A note for each state that is too large or damaged. */
  readonly unread: readonly ConfigNote[];
}

/**
 * Reads the states, and takes them out of `given`. They hold secrets and configs of other programs,
 * so no other part of an import gets their text.
 */
export function separateStates(given: readonly GivenConfig[]): {
  readonly files: readonly GivenConfig[];
  readonly states: States;
} {
  const all = new Set(given.filter((each) => each.isLargeState ?? isTerraformState(each)));
  const current = [...all].filter(({ file }) => !file.endsWith('.backup'));
  const sources = new Map<string, ReadSource>();
  const unread: ConfigNote[] = [];
  for (const { file, text, isLargeState } of current.length > 0 ? current : all) {
    const at = { file, line: 1 };
    if (isLargeState) {
      unread.push(leftOutNote(at, 'large-state'));
      continue;
    }
    const reading = terraformReader.read(text, file);
    if (!reading.ok && reading.line !== undefined) {
      unread.push({ ...leftOutNote(at, 'file'), message: reading.message });
      continue;
    }
    const facts = reading.ok ? reading.facts : [];
    // A folder often has the same state twice: as a file, and as the output of `terraform show`.
    const key = JSON.stringify(facts.map((fact) => ({ ...fact, at: undefined })));
    if (!sources.has(key))
      sources.set(key, { file, reader: terraformReader.id, reading, facts, isQuoted: false });
  }
  const files = given.filter((each) => !all.has(each));
  return { files, states: { sources: [...sources.values()], unread } };
}

/** Drops `.tf` and `.tfvars` files. Without a state that has hosts, a note gives the command to run. */
export function withoutTerraformSources(
  given: readonly GivenConfig[],
  { sources }: States,
): { readonly files: readonly GivenConfig[]; readonly notes: readonly ConfigNote[] } {
  const first = sources.some(({ reading }) => reading.ok)
    ? undefined
    : given.find(isTerraformSource);
  return {
    files: given.filter((each) => !isTerraformSource(each)),
    notes: first ? [leftOutNote({ file: first.file, line: 1 }, 'terraform')] : [],
  };
}
