import { existsSync } from 'node:fs';
import type { Inline } from '../../report/blocks/inline.ts';
import type { Checked, CheckedDesign } from '../check/checked.ts';
import { pastablePath, shellArgument } from '../shell-path.ts';
import type { TerminalEntry } from './layout.ts';

/** A design that a command reports on, with the commands that the user can paste next. */
export interface ReportedDesign {
  readonly checked: Checked;
  /** The command that makes a change, such as `--apply next`. */
  readonly edit: (change: string) => string;
  /** The file that `edit` saves to, as a shell argument. Undefined if it saves nothing. */
  readonly saved: string | undefined;
  /** The file that the design is in now, as a shell argument. */
  readonly read?: string;
}

/** Answers or fixes, each with the command that applies it. */
export function applyChoices(
  { edit }: ReportedDesign,
  offers: readonly { readonly id: string; readonly label: Inline }[],
): TerminalEntry {
  const choices = offers.map(({ id, label }) => ({
    label,
    command: edit(`--apply ${shellArgument(id)}`),
  }));
  return choices.length > 0 && { choices };
}

/** A design that is saved in `path`. */
export function savedDesign(checked: Checked, path: string): ReportedDesign {
  const saved = shellArgument(pastablePath(path, 'FILE'));
  return { checked, saved, read: saved, edit: (change) => `quorate edit ${saved} ${change}` };
}

/** A design that was read. `edit` cannot save into a host list, a zip or a template. */
export function readDesignToShow({ file, source, checked }: CheckedDesign): ReportedDesign {
  const path = pastablePath(source.path ?? file, 'FILE');
  const design = savedDesign(checked, path);
  if (source.text !== undefined) return design;
  const saved = shellArgument(freeDesignPath(path));
  return { ...design, saved, edit: (change) => `${design.edit(change)} -o ${saved}` };
}

/** A design file that is named after `input`, and replaces no file. */
export function freeDesignPath(input: string): string {
  const [, stem = 'design'] = /^(?!FILE$)(.*?[\p{L}\p{N}])(?:\.\w+)?[/\\]?$/u.exec(input) ?? [];
  let path = `${stem}.topology.yaml`;
  for (let number = 2; existsSync(path); number += 1) path = `${stem}-${number}.topology.yaml`;
  return path;
}
