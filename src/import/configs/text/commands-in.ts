import { commandWords, type CommandWord } from './command-words.ts';
import { expandScriptVariables } from './shell-text.ts';

/** The words of each command that matches, in a script, a unit or a terminal. Comments do not count. */
export function commandsIn(text: string, pattern: RegExp): CommandWord[][] {
  if (!pattern.test(text)) return [];
  const lines = expandScriptVariables(text).split('\n');
  const commands: CommandWord[][] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const first = at;
    while (lines[at]?.endsWith('\\') === true) at += 1;
    const command = lines.slice(first, at + 1).join('\n');
    if (/^\s*(?:#|echo\b)/.test(command) || !pattern.test(command)) continue;
    commands.push(commandWords(command).map((word) => ({ ...word, line: word.line + first })));
  }
  return commands;
}
