import {
  explainScenario,
  explainScenarioSteps,
} from '../../verdict/analysis/scenario/explain-scenario.ts';
import type { PlayedScenario } from '../../verdict/analysis/scenario/scenario-report.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, localizedTexts, type Language } from '../../design/model/message.ts';
import { pictureThemes } from '../../design/model/topology.ts';
import { scales, type DocFile } from '../../picture/files/doc-format.ts';
import {
  preparePictureExport,
  type DrawnJob,
} from '../../picture/files/drawn/prepare-picture-export.ts';
import {
  linkingFormats,
  imageEmbedLine,
  type LinkingFormat,
} from '../../picture/files/drawn/link-picture.ts';
import {
  drawnFormats,
  exportPictureAs,
  type DrawnFormat,
} from '../../picture/files/drawn/write-drawn.ts';
import { PictureError } from '../../picture/files/painter.ts';
import { docFormats, fileTypeOf, type FileFormat } from '../../picture/files/registry.ts';
import { CliError } from '../cli-error.ts';
import type { CliCommand, OptionValues } from '../command.ts';
import { resolveElement } from '../names.ts';
import type { OutputFile } from '../output/write-output.ts';
import { withPageTitle, needsHugoLink, picturePathAndLink } from './page-files.ts';
import { painter } from '../picture/painter.ts';
import { scenarioFromOptions, scenarioOptions } from '../simulate/scenario-options.ts';
import { sharedTexts } from '../shared-texts.ts';
import { asksForDesign, choiceOption, formatNames, formatOfFile } from './view-arguments.ts';

const texts = localizedTexts({
  notForCanvas:
    '--{other} does not work with --view canvas, which draws the design as it appears on the canvas.',
  onlyForCanvas: '--{other} works only with --view canvas.',
  noMermaid:
    '--view canvas is a picture, so it cannot be output as Mermaid text. Use --format svg, png, pdf, html, drawio, markdown, asciidoc or hugo, or choose another view.',
  needsPage:
    '--format {format} writes a page and a separate picture file, which must be saved side by side. Specify the page file with -o, for example -o page.{extension}, or use --format svg.',
  sameName:
    'The page cannot be saved as {output}, because its picture uses that name. Choose another name for the page.',
});

/** Options that only the drawing of the canvas has. */
export const canvasArguments = {
  ...scenarioOptions,
  only: { type: 'string', multiple: true },
  'no-legend': { type: 'boolean' },
  'no-workers': { type: 'boolean' },
  'no-notes': { type: 'boolean' },
  ports: { type: 'boolean' },
} satisfies CliCommand['options'];

/** Options of the diagram views, which `--view canvas` rejects. */
const diagramArguments = ['direction', 'detail', 'group', 'no-colours'];

/**
 * Whether the view is the design as drawn on the canvas. Throws CliError for options that the
 * chosen view does not have.
 */
export function isCanvasView(options: OptionValues): boolean {
  const isCanvas = options['view'] === 'canvas';
  const [other] = (isCanvas ? diagramArguments : Object.keys(canvasArguments)).filter(
    (name) => options[name] !== undefined,
  );
  if (other === undefined) return isCanvas;
  throw new CliError(
    isCanvas ? message(texts.notForCanvas, { other }) : message(texts.onlyForCanvas, { other }),
  );
}

/** The format from `--format`, or from the extension of the output file, or SVG. */
export function canvasFormat(
  options: OptionValues,
  output: string | undefined,
): DrawnFormat | LinkingFormat {
  const ofFile = output !== undefined && needsHugoLink(output) ? 'hugo' : formatOfFile(output);
  const asked = choiceOption(options, 'format', formatNames) ?? ofFile ?? 'svg';
  const format = [...drawnFormats, ...linkingFormats].find((each) => each === asked);
  if (format !== undefined) return format;
  throw new CliError(message(texts.noMermaid));
}

/** Reads the options of a drawing. Throws CliError for unknown values. */
export function canvasRenderJob(
  index: TopologyIndex,
  options: OptionValues,
  format: FileFormat,
  reader: Language,
): DrawnJob {
  const theme = choiceOption(options, 'theme', pictureThemes) ?? 'light';
  const scale = choiceOption(options, 'scale', scales.map(String));
  const pixels = fileTypeOf(format).scale !== undefined;
  if (theme === 'both' && (pixels || format === 'drawio')) {
    throw new CliError(message(sharedTexts.oneTheme, { theme, format }));
  }
  if (scale !== undefined && !pixels) {
    throw new CliError(message(sharedTexts.scale, { scale, format }));
  }
  const only = elementIdsOption(index, options, 'only');
  return preparePictureExport(
    index,
    {
      language: reader,
      theme,
      scale: scale === undefined ? undefined : Number(scale),
      carry: asksForDesign(options),
      ...(options['no-title'] === true && { title: false }),
      legend: options['no-legend'] !== true,
      addresses: options['no-addresses'] !== true,
      workers: options['no-workers'] !== true,
      notes: options['no-notes'] !== true,
      ports: options['ports'] === true,
      only: only.length === 0 ? undefined : only,
      played: simulateFromOptions(index, options),
    },
    painter,
  );
}

/** Simulates the failures that the options name. Undefined if they name none. */
function simulateFromOptions(
  index: TopologyIndex,
  options: OptionValues,
): PlayedScenario | undefined {
  if (Object.keys(scenarioOptions).every((name) => options[name] === undefined)) return undefined;
  const { scenario, steps } = scenarioFromOptions(index, options);
  const told = steps === null ? [] : [...explainScenarioSteps(index, steps)];
  return { scenario, report: told.at(-1) ?? explainScenario(index, scenario) };
}

function elementIdsOption(index: TopologyIndex, options: OptionValues, name: string): string[] {
  const value = options[name];
  const lists = Array.isArray(value) ? value.map(String) : [];
  return lists
    .flatMap((list) => list.split(','))
    .filter((each) => each !== '')
    .map((each) => resolveElement(index, each));
}

/** The files of one `render` call. Without `-o`, there is one text file, which is printed. */
export interface Rendered {
  readonly files: readonly (OutputFile & { readonly format: FileFormat | 'csv' })[];
  readonly notes: DocFile['notes'];
}

/**
 * Renders the canvas view into files. A page format such as Markdown gives the page and the SVG
 * that it links to.
 * @param output undefined for standard output, which can take only one file
 */
export async function drawCanvas(
  format: DrawnFormat | LinkingFormat,
  job: DrawnJob,
  output: string | undefined,
): Promise<Rendered> {
  const linking = linkingFormats.find((each) => each === format);
  if (linking === undefined) {
    const { content, notes } = await renderPictureFile(format as DrawnFormat, job);
    return { files: [{ path: output ?? '-', content, format }], notes };
  }
  if (output === undefined) {
    throw new CliError(
      message(texts.needsPage, { format, extension: docFormats[linking].extension }),
    );
  }
  const { path: picture, link } = picturePathAndLink(linking, output);
  if (picture === output) {
    throw new CliError(message(texts.sameName, { output }));
  }
  const { content, notes } = await renderPictureFile('svg', job);
  return {
    files: [
      {
        path: output,
        content: withPageTitle(linking, output, job.heading, imageEmbedLine(linking, job, link)),
        format,
      },
      { path: picture, content, format: 'svg' },
    ],
    notes,
  };
}

export async function renderPictureFile(format: DrawnFormat, job: DrawnJob): Promise<DocFile> {
  try {
    return await exportPictureAs(format, job);
  } catch (error) {
    if (!(error instanceof PictureError)) throw error;
    throw new CliError(error.reason);
  }
}
