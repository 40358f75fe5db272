import { existsSync } from 'node:fs';
import { localizedTexts } from '../../design/model/message.ts';
import type { Invocation } from '../command.ts';
import { readBytes } from '../input/read-bytes.ts';
import { replaceNothing } from '../output/replace-rules.ts';
import { outputPathOption, writeOutput } from '../output/write-output.ts';
import { pastablePath, quoteIfSpaced } from '../shell-path.ts';
import type { RequestedChanges } from './changes.ts';
import { prepareEdit } from './edit-file.ts';
import { editResultJson } from './edit-json.ts';
import { exitStatusOfEdit } from './goal-notes.ts';
import { messageRenderer, trustedText, type Voice } from './voice.ts';

const texts = localizedTexts({
  repeat: 'To apply one of these IDs, repeat this command and add: --apply ID',
  replace:
    'Applying an ID that starts with “list:” creates a new design, which replaces {file}. Repeat this command and add: --apply ID --force',
  edit: 'To answer a question or apply a fix, run: quorate edit {file} --apply ID',
});

/**
 * Runs `quorate new --hosts`. The design and the report are those of `edit --start`. Without `-o`,
 * the report goes to standard error, because standard output has the design.
 */
export async function newDesignFromList(
  changes: RequestedChanges & { readonly from: string },
  isJson: boolean,
  invocation: Invocation,
): Promise<0 | 1> {
  const { language, environment } = invocation;
  const voice = messageRenderer(language);
  // Throws for a missing list, whose name `prepareEdit` would look up among the templates.
  if (changes.from !== '-' && !existsSync(changes.from)) await readBytes(changes.from, environment);
  const path = outputPathOption(invocation);
  const edit = await prepareEdit(path ?? 'untitled.json', changes, environment, voice, {
    isNew: true,
  });
  const report = edit.lines.join('\n');
  if (path === undefined) {
    environment.print(edit.text);
    environment.log(report);
  } else {
    // `logged` holds back “Wrote FILE”, so that the verdict comes first.
    const logged: string[] = [];
    await writeOutput([{ path, content: edit.text }], replaceNothing, {
      ...invocation,
      environment: { ...environment, log: (line) => void logged.push(line) },
    });
    const data = isJson && { files: [path], ...editResultJson(edit, language, environment.today) };
    environment.print(`${data ? JSON.stringify(data) : report}\n`);
    for (const line of logged) environment.log(line);
  }
  if (!isJson || path === undefined)
    for (const line of howToAnswer(report, path, voice)) environment.log(line);
  return exitStatusOfEdit(edit, invocation);
}

/** The commands that apply the IDs in `report`. Only an answer about the list replaces the file. */
function howToAnswer(report: string, path: string | undefined, { say }: Voice): string[] {
  const hasListIds = /(?:^|“)list:/m.test(report);
  const hasOtherIds = /apply “(?!list:)/.test(report);
  if (path === undefined) return hasListIds || hasOtherIds ? [say(texts.repeat)] : [];
  const file = quoteIfSpaced(pastablePath(path, 'FILE'));
  return [
    ...(hasOtherIds ? [say(texts.edit, { file: trustedText(file) })] : []),
    ...(hasListIds ? [say(texts.replace, { file: path })] : []),
  ];
}
