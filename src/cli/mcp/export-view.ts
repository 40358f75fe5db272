import { indexTopology } from '../../design/graph/topology-index.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { fileTypeOf } from '../../picture/files/registry.ts';
import { briefVerdict } from '../output/brief-verdict.ts';
import type { CliCommand, OptionValues } from '../command.ts';
import type { Voice } from '../edit/voice.ts';
import { picturePathAndLink } from '../render/page-files.ts';
import { formatOfFile, tableViewOf, type formatNames } from '../render/view-arguments.ts';
import { confinedPath } from './own-folder.ts';
import type { ToolContext } from './tool.ts';

const texts = localizedTexts({
  option: 'Unknown option “{name}”. Valid: {known}.',
  extension: 'The format {format} needs a name that ends in .{extension}.',
  needsFile: 'A picture needs a file. Name it in “to”.',
});

export interface AskedView {
  /** The output file. Undefined to return the text in the tool's answer. */
  readonly to: string | undefined;
  readonly view: string | undefined;
  readonly format: (typeof formatNames)[number] | undefined;
  /** Other flags of `render`. */
  readonly options: Readonly<Record<string, unknown>>;
}

/** Without a view, these formats show the canvas. */
const pictures: readonly string[] = ['svg', 'png', 'pdf', 'drawio', 'html'];

/**
 * Flags of `render` that agents cannot pass in `options`: they choose or overwrite files, or have
 * their own field.
 */
const withheld = ['output', 'force', 'update', 'check', 'view', 'format'];

const extensionOf = (format: (typeof formatNames)[number]): string =>
  format === 'csv' ? format : fileTypeOf(format).extension;

/** Runs `render`, so that each of its views, formats and flags works here, too. */
export async function exportView(
  topology: Topology,
  { to, options: given, ...asked }: AskedView,
  { environment, voice }: ToolContext,
): Promise<string[]> {
  const ofName = formatOfFile(to);
  const format = asked.format ?? ofName;
  if (format !== undefined && ofName !== undefined && extensionOf(format) !== extensionOf(ofName))
    voice.refuse(texts.extension, { format, extension: extensionOf(format) });
  const isPicture = pictures.includes(format ?? '') && !tableViewOf({ view: asked.view });
  const view = asked.view ?? (isPicture ? 'canvas' : undefined);
  if (to === undefined && (isPicture || view === 'canvas')) voice.refuse(texts.needsFile);
  if (
    to !== undefined &&
    view === 'canvas' &&
    !isPicture &&
    format !== undefined &&
    format !== 'csv'
  ) {
    // Also checks the path of the page's picture, which can be in another folder.
    await confinedPath(picturePathAndLink(format, to).path, 'write', voice);
  }
  // Imports `render` lazily, because it loads fonts and a DOM that no other tool needs.
  const { renderCommand } = await import('../commands/render.ts');
  const [printed, notes]: [string[], string[]] = [[], []];
  await renderCommand.run({
    positionals: ['-'],
    options: {
      ...toRenderFlags(given, renderCommand.options, voice),
      view,
      format: asked.format,
      output: to,
    },
    language: voice.language,
    environment: {
      ...environment,
      readStandardInput: async () => Buffer.from(writeDocument(topology)),
      print: (text) => void printed.push(text),
      log: (text) => void notes.push(text),
    },
  });
  if (to === undefined)
    return [printed.join('').trimEnd(), ...(notes.length > 0 ? ['', ...notes] : [])];
  return [...notes, voice.tell(briefVerdict(indexTopology(topology)))];
}

function toRenderFlags(
  given: AskedView['options'],
  all: CliCommand['options'],
  { refuse }: Voice,
): OptionValues {
  const known = Object.keys(all).filter((name) => !withheld.includes(name));
  const flags = Object.entries(given).map(([name, value]) => {
    if (!known.includes(name)) refuse(texts.option, { name, known });
    const { type, multiple } = all[name]!;
    if (type === 'boolean') return [name, String(value) === 'true' || undefined];
    return [name, multiple === true ? [value].flat().map(String) : String(value)];
  });
  return Object.fromEntries(flags);
}
