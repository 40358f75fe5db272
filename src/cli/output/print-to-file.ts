import { extname } from 'node:path';
import type { CliCommand, Invocation } from '../command.ts';
import { commandHelps, type CommandName } from '../help/commands.ts';
import { replaceNothing } from './replace-rules.ts';
import { outputFile, writeOutput } from './write-output.ts';

const formatsOfExtensions: Readonly<Record<string, string>> = {
  '.json': 'json',
  '.md': 'markdown',
  '.sarif': 'sarif',
  '.csv': 'csv',
};

/** The format that the extension of a file asks for, if a command has it. */
function formatAskedBy(name: CommandName, path: string): string | undefined {
  const wanted = formatsOfExtensions[extname(path).toLowerCase()];
  const formats: readonly string[] = commandHelps[name].formats;
  return formats.find((each) => each === wanted);
}

/** Runs a command, and writes what it prints to the file of `-o`. */
export async function printToFile(
  name: CommandName,
  command: CliCommand,
  invocation: Invocation,
): Promise<0 | 1 | 2> {
  const path = outputFile(invocation);
  const { output: _, force: __, ...options } = invocation.options;
  if (path === undefined) return command.run({ ...invocation, options });
  const parts: string[] = [];
  const status = await command.run({
    ...invocation,
    options: { ...options, format: options['format'] ?? formatAskedBy(name, path) },
    environment: { ...invocation.environment, print: (text) => void parts.push(text) },
  });
  // Nothing marks a report as Quorate's, so it may be a file of the user.
  if (parts.length > 0)
    await writeOutput([{ path, content: parts.join('') }], replaceNothing, invocation);
  return status;
}
