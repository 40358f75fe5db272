import {
  localizedTexts,
  message,
  type Message,
  type WrittenText,
} from '../../design/model/message.ts';
import type { YamlValue } from '../../format/yaml.ts';
import { CliError } from '../cli-error.ts';
import {
  FormatRefused,
  logMessage,
  textOption,
  type CliCommand,
  type Invocation,
} from '../command.ts';
import { isFolder } from '../input/files-below.ts';
import { outputFormatOfPath } from './extensions.ts';
import { replaceNothing } from './replace-rules.ts';
import { outputPathOption, writeOutput } from './write-output.ts';

const texts = localizedTexts({
  format:
    '{path}: this output cannot be saved as {format}. Choose a file name for one of these formats: {formats}.',
  exit: 'Exit code {status}. See the result in {path}.',
});

/** Runs a command that was given `-o`. The extension decides the format, unless `--format` does. */
export async function runWithOutputFile(
  command: CliCommand,
  invocation: Invocation,
): Promise<0 | 1 | 2> {
  const { options } = invocation;
  const isOwn = command.writesOutput?.(options) ?? 'output' in command.options;
  if (!isOwn) return printToFile(command, invocation);
  const path = textOption(options, 'output') ?? '';
  const { writes } = command;
  const format = outputFormatOfPath(path);
  if (writes !== undefined && format !== undefined) {
    // Accepts the file if the command can write the format of its extension or of `--format`. Any
    // other `--format` applies only to the printed output.
    const isKnown = writes.some((each) => each === format || each === options['format']);
    if (!isKnown && !(await isFolder(path))) throw wrongFormatError(path, format, writes);
  }
  return command.run(invocation);
}

/** Writes what a command prints to the file of `-o`. */
async function printToFile(command: CliCommand, invocation: Invocation): Promise<0 | 1 | 2> {
  const path = outputPathOption(invocation);
  const { output: _, force: __, ...options } = invocation.options;
  if (path === undefined) return command.run({ ...invocation, options });
  const named = options['format'] === undefined ? outputFormatOfPath(path) : undefined;
  const parts: string[] = [];
  let reason: Message | undefined;
  const status = await command
    .run({
      ...invocation,
      options: { ...options, format: options['format'] ?? (named === 'yaml' ? 'json' : named) },
      environment: {
        ...invocation.environment,
        print: (text) => void parts.push(text),
        terminals: { error: invocation.environment.terminals?.error },
      },
      explainExit: (given) => void (reason = given),
    })
    .catch((error: unknown) => {
      if (!(error instanceof FormatRefused) || named === undefined) throw error;
      throw wrongFormatError(path, named, [...error.formats, 'yaml', ...(command.writes ?? [])]);
    });
  if (parts.length === 0) return status;
  const content = named === 'yaml' ? await asYaml(parts.join('')) : parts.join('');
  // Never overwrites without `--force`, because an old report cannot be distinguished from a user's
  // file.
  await writeOutput([{ path, content }], replaceNothing, invocation);
  if (status !== 0) reason ??= message(texts.exit, { status, path });
  if (reason !== undefined) logMessage(invocation, reason);
  return status;
}

async function asYaml(json: string): Promise<string> {
  const { printYaml } = await import('../../format/yaml.ts');
  return printYaml([{ value: JSON.parse(json) as YamlValue }]);
}

function wrongFormatError(path: string, format: string, formats: readonly WrittenText[]): CliError {
  return new CliError(message(texts.format, { path, format, formats: [...new Set(formats)] }));
}
