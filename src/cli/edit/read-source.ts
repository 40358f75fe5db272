import { basename } from 'node:path';
import { leftOutLines } from '../../design/model/left-out.ts';
import { importConfigs } from '../../import/configs/read-configs.ts';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import { withKeptNotes } from '../../import/kept-notes.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { candidatesOf, readAnyFile } from '../../import/open/read-any-file.ts';
import { CliError } from '../cli-error.ts';
import type { CliEnvironment } from '../command.ts';
import { readConfigFiles } from '../config-files.ts';
import { isFolder } from '../files-below.ts';
import { parseFlowchartInNode } from '../mermaid-parser.ts';
import { readBytes } from '../read-bytes.ts';
import { shortLine, type Voice } from './voice.ts';

const texts = localizedTexts({
  first: '{file} has {count} designs. Only the first one was read.',
  guessed: 'Inferred, not stated: {names}.',
  more: '{count} more',
});

const mostGuesses = 12;

/** A design, and what its reader should know about how it was made. */
export interface DesignSource {
  readonly topology: Topology;
  readonly notes: readonly string[];
}

/** Reads a design, a diagram, or the config files of a running cluster. Throws CliError. */
export async function readSource(
  path: string,
  environment: CliEnvironment,
  { language, say, tell }: Voice,
): Promise<DesignSource> {
  const notes: string[] = [];
  const read = async (): Promise<readonly ImportCandidate[]> => {
    if (await isFolder(path)) {
      const log = (text: string): void =>
        void notes.push(text.split(', ').map(shortLine).join(', '));
      return [
        await importConfigs(await readConfigFiles([path], { ...environment, log }, language)),
      ];
    }
    const name = basename(path);
    const bytes = await readBytes(path, environment);
    const reading = await readAnyFile(bytes, name, parseFlowchartInNode, { path });
    if (!reading.ok) throw new CliError(tell(reading.message));
    return candidatesOf(reading, name);
  };
  const candidates = await read();
  // A readable file has at least one.
  const { result } = candidates[0]!;
  if (!result.ok) throw new CliError(`${path}: ${tell(result.failure.message)}`);
  const { design } = result;
  notes.unshift(...leftOutLines(design.topology.checks.leftOut).map(({ whole }) => tell(whole)));
  notes.push(...design.notes.map(tell));
  if (candidates.length > 1) notes.push(say(texts.first, { file: path, count: candidates.length }));
  const guessed = design.elements
    .filter(({ confidence }) => confidence !== 'sure')
    .map(({ name, readAs }) => `${name} (${readAs})`);
  if (guessed.length > 0) {
    const count = guessed.length - mostGuesses;
    const more = count > 0 ? [say(texts.more, { count })] : [];
    notes.push(say(texts.guessed, { names: [...guessed.slice(0, mostGuesses), ...more] }));
  }
  return { topology: withKeptNotes(design, language), notes };
}
