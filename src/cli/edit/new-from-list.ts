import { existsSync } from 'node:fs';
import { localizedTexts } from '../../design/model/message.ts';
import type { Invocation } from '../command.ts';
import { readBytes } from '../input/read-bytes.ts';
import { replaceNothing } from '../output/replace-rules.ts';
import { outputPathOption, writeOutput, writeQuietly } from '../output/write-output.ts';
import { pastablePath, shellArgument } from '../shell-path.ts';
import { logSections, printSections, type TerminalSection } from '../terminal/layout.ts';
import type { RequestedChanges } from './changes.ts';
import { prepareEdit } from './edit-file.ts';
import { editResultJson } from './edit-json.ts';
import { editSections, type EditTarget } from './edit-text.ts';
import { exitStatusOfEdit } from './goal-notes.ts';
import { settingWords } from './set-property.ts';
import { messageRenderer } from './voice.ts';

const texts = localizedTexts({
  repeat: 'To change how the host list is read, replace ID with one of the “list:” IDs above:',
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
  const { today } = environment;
  const command = repeatedCommand(changes);
  const again =
    path === undefined ? '' : ` -o ${shellArgument(pastablePath(path, 'FILE'))} --force`;
  const listAnswers: TerminalSection = [
    edit.notes.some((note) => /(?:^|“)list:/.test(note)) && {
      head: texts.repeat,
      below: [{ command: `${command} --apply ID${again}` }],
    },
  ];
  const report = (target: EditTarget) => editSections(edit, target, language, today, listAnswers);
  if (path === undefined) {
    environment.print(edit.text);
    logSections(report({ edit: (change) => `${command} ${change}` }), invocation);
  } else {
    const write = isJson ? writeOutput : writeQuietly;
    await write([{ path, content: edit.text }], replaceNothing, invocation);
    const data = isJson && { files: [path], ...editResultJson(edit, language, today) };
    if (data) environment.print(`${JSON.stringify(data)}\n`);
    else printSections(report({ path }), invocation);
  }
  return exitStatusOfEdit(edit, invocation);
}

/** The command that makes the same design again, without `-o`. */
function repeatedCommand({ from = '', set = {}, apply = [] }: RequestedChanges): string {
  const words = [
    from === '-' ? from : pastablePath(from, 'LIST'),
    ...settingWords(set),
    ...apply.flatMap((id) => ['--apply', id]),
  ];
  return `quorate new --hosts ${words.map(shellArgument).join(' ')}`;
}
