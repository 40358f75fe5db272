import { skippedInputLines } from '../../design/model/provenance/left-out.ts';
import type { GivenConfig } from '../../import/configs/read-configs.ts';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import type { ImportedDesign } from '../../import/importer.ts';
import { skippedFiles, withExtrasInDescription } from '../../import/kept-notes.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { CliEnvironment } from '../command.ts';
import { isFolder } from '../input/files-below.ts';
import { readOwnDesign } from '../input/files.ts';
import type { TakeImport } from '../input/other-sources.ts';
import type { ReadDesign } from '../input/read-bytes.ts';
import { sharedTexts } from '../shared-texts.ts';
import { toShortLine, type Voice } from './voice.ts';

const texts = localizedTexts({
  first: '{file} contains {count} designs. Only the first one was read (masters: {masters}).',
  several:
    '{file} contains files from several clusters: {titles}. Specify the directory of one cluster.',
  inside: 'Quorate read the design file in {path}, and did not read any config files.',
  guessed: 'Inferred, not specified in the files: {names}.',
  more: '{count} more',
});

const mostGuesses = 12;

/** A design with notes for the user on how it was read or created. */
export interface DesignSource {
  readonly topology: Topology;
  readonly notes: readonly string[];
  /** The `notes` that ask the user to check the import. */
  readonly requests?: readonly string[];
  /** Whether it was read from a list of hosts. */
  readonly isList?: boolean;
}

/**
 * Like `readOwnDesign`, but returns its log messages as `notes`, because an agent does not see
 * standard error. Throws CliError.
 * @param adapt changes the result of an import
 */
export async function readDesignWithNotes(
  path: string,
  environment: CliEnvironment,
  voice: Voice,
  adapt?: (candidate: ImportCandidate, config?: GivenConfig) => Promise<ImportCandidate>,
): Promise<DesignSource & ReadDesign> {
  const { language, say, tell, refuse } = voice;
  const notes: string[] = [];
  const requests: string[] = [];
  let isList = false;
  const log = (text: string): void => void notes.push(text.split(', ').map(toShortLine).join(', '));
  const takeFirstDesign: TakeImport = async (candidates, config) => {
    const count = candidates.length;
    // Refuses a folder with several clusters, because taking the first could give a plan for the
    // wrong one.
    if (count > 1 && (await isFolder(path)))
      refuse(texts.several, { file: path, titles: candidates.map(({ title }) => title) });
    // The `!` is safe, because a readable file has at least one candidate.
    const first = candidates[0]!;
    const { result } = (await adapt?.(first, config)) ?? first;
    if (!result.ok)
      return refuse(sharedTexts.about, { file: path, problem: result.failure.message });
    const { design } = result;
    isList = design.listNotes !== undefined;
    const marks = skippedInputLines(design.topology.checks.leftOut).map(({ whole }) => tell(whole));
    const asked = (design.requests ?? []).map(tell);
    requests.push(...(design.shapes.length > 0 ? marks : []), ...asked);
    notes.unshift(...marks);
    // `log` has already named the skipped files.
    const others = design.notes.filter(({ text }) => text.en !== skippedFiles.en);
    notes.push(...asked, ...others.map(tell));
    const masters = design.topology.components.flatMap(({ kind, name }) =>
      kind === 'control-plane' ? toShortLine(name) : [],
    );
    if (count > 1) notes.push(say(texts.first, { file: path, count, masters }));
    notes.push(...guessedElementNotes(design, voice));
    return withExtrasInDescription(design, language);
  };
  const design = await readOwnDesign(path, { ...environment, log }, language, takeFirstDesign);
  if (design.from === 'file' && (await isFolder(path))) notes.push(say(texts.inside, { path }));
  return { ...design, notes, requests, isList };
}

function guessedElementNotes({ elements }: ImportedDesign, { say }: Voice): string[] {
  const guessed = elements
    .filter(({ confidence }) => confidence !== 'sure')
    .map(({ name, readAs }) => `${name} (${readAs})`);
  if (guessed.length === 0) return [];
  const count = guessed.length - mostGuesses;
  const more = count > 0 ? [say(texts.more, { count })] : [];
  return [say(texts.guessed, { names: [...guessed.slice(0, mostGuesses), ...more] })];
}
