import { strFromU8 } from 'fflate';
import { isPng, readPngTextChunk } from '../../format/png-text.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { truncateList } from '../../design/model/provenance/left-out.ts';
import { drawioFlowchart } from './drawio-flowchart.ts';
import { drawioPages, type DrawioPage } from './drawio-pages.ts';
import { flowchartLimits, type Flowchart } from '../flowchart.ts';
import type { ImportCandidate } from '../import-candidate.ts';
import { designNameOfFile, importParsedDiagram } from '../mermaid/mermaid-file.ts';
import type { Correction } from '../mermaid/corrections.ts';
import {
  withoutLegend,
  matchesOwnDigest,
  isMissingEndpointCell,
  hasServiceLines,
  withoutServiceLines,
} from './own-drawing.ts';

const texts = localizedTexts({
  damaged: 'This draw.io drawing is damaged or too large. Open it in draw.io and save it again.',
  tooDeep: 'This page has boxes nested more than {most} levels deep, and was not read.',
  empty: 'This draw.io drawing has no shapes.',
  morePages:
    'Quorate reads at most {most} pages of a draw.io file, so it did not read {names}. Save {count|this page|these pages} in another file.',
  services:
    'The services in this diagram were not imported. To keep them, open the design file, or export the diagram with “Embed the design”.',
  tooMany: 'This page has more than {most} shapes and lines, and was not read.',
});

const mostPages = 50;

/** Whether a text is a drawing of draw.io, or an SVG picture that includes one. */
export function looksLikeDrawio(text: string): boolean {
  const start = text.slice(0, 4_096);
  return /^\s*</.test(start) && /<mxfile\b|<mxGraphModel\b|\scontent="&lt;mxfile\b/.test(start);
}

/** Returns the XML of a draw.io file, or of a picture that includes its drawing. */
export function extractDrawioXml(bytes: Uint8Array): string | undefined {
  if (!isPng(bytes)) {
    return looksLikeDrawio(strFromU8(bytes.subarray(0, 8_192))) ? strFromU8(bytes) : undefined;
  }
  const encoded = readPngTextChunk(bytes, 'mxfile');
  try {
    return encoded && decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}

/**
 * Imports each page as a flowchart, so that the corrections for Mermaid diagrams apply too. Returns
 * at least one result.
 */
export function importDrawio(
  xml: string,
  file: string,
  corrections: readonly Correction[] = [],
): readonly ImportCandidate[] {
  const failedCandidate = (title: string, said: Message): ImportCandidate => ({
    title,
    line: 1,
    result: { ok: false, failure: { message: said } },
  });
  const all = drawioPages(xml);
  if (all === undefined) return [failedCandidate(file, message(texts.damaged))];
  const hasShapes = ({ cells }: DrawioPage): boolean => cells.some(({ kind }) => kind === 'shape');
  const pages = all.filter(hasShapes);
  if (pages.length === 0) return [failedCandidate(file, message(texts.empty))];
  const read = pages.slice(0, mostPages).map(({ name, cells }) => {
    const isNamed = pages.length > 1 && name !== '';
    const title = isNamed ? `${file} · ${name}` : file;
    const most = flowchartLimits.vertices;
    if (cells.length > most) return failedCandidate(title, message(texts.tooMany, { most }));
    const flowchart = drawioFlowchart(
      withoutLegend(cells)
        .filter((cell) => !isMissingEndpointCell(cell))
        .map(withoutServiceLines),
    );
    if (flowchart === undefined || nestingDepthOf(flowchart) > flowchartLimits.depth) {
      return failedCandidate(title, message(texts.tooDeep, { most: flowchartLimits.depth }));
    }
    const origin = matchesOwnDigest(cells) ? ('unedited' as const) : undefined;
    const drawing = {
      flowchart: { ...flowchart, origin },
      name: (isNamed ? name : designNameOfFile(file)).slice(0, 200),
    };
    const candidate = { ...importParsedDiagram(drawing, 1, corrections), title, line: 1 };
    return cells.some(hasServiceLines) ? withNote(candidate, message(texts.services)) : candidate;
  });
  const rest = pages.map(({ name }, at) => name || String(at + 1)).slice(mostPages);
  if (rest.length === 0) return read;
  const data = { most: mostPages, names: truncateList(rest), count: rest.length };
  return [...read, failedCandidate(file, message(texts.morePages, data))];
}

function withNote(candidate: ImportCandidate, note: Message): ImportCandidate {
  if (!candidate.result.ok) return candidate;
  const { design } = candidate.result;
  return {
    ...candidate,
    result: { ok: true, design: { ...design, notes: [note, ...design.notes] } },
  };
}

/** The largest number of boxes inside each other. */
function nestingDepthOf({ subgraphs }: Flowchart): number {
  let depth = 0;
  for (let level = subgraphs; level.length > 0; depth += 1) {
    const parents = new Set(level.map(({ parent }) => parent));
    level = level.filter(({ id }) => parents.has(id));
  }
  return depth;
}
