/** The tables that stand alone: for `render --view`, for markers and for the designer's Export. */
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import {
  inLanguage,
  localizedTexts,
  message,
  verbatim,
  type Language,
  type Localized,
  type Message,
} from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import {
  flattenBlocks,
  paragraph,
  tableBlock,
  type Block,
  type BlockPart,
  type TableBlock,
} from './blocks/block.ts';
import { mapInlineData, type Inline } from './blocks/inline.ts';
import { printAsciidoc } from './blocks/print-asciidoc.ts';
import { printCsvTable } from './blocks/print-csv.ts';
import { printForHugo } from './blocks/print-markdown.ts';
import { connectionLimits, connectionTable } from './connection-table.ts';
import { networkConnectionsOf } from './connections.ts';
import { whatIfSection } from './design-summary-page.ts';
import { requestedDesign, serviceConnectionNotes } from './hand-over.ts';
import { designForTables } from './hidden-addresses.ts';
import { nameHosts } from './host-sets.ts';
import { hostOrderSection } from './machines.ts';
import { networkSection } from './network-section.ts';
import { htmlFileOfBlocks } from './page-file.ts';
import {
  placeholderAddressNotes,
  placeholderParagraph,
  withPlaceholderColumn,
} from './placeholder-marks.ts';
import { requirementsSection } from './requirements.ts';
import { servicesSection } from './services-section.ts';
import { tableViewTitles, type TableFormat, type TableViewId } from './table-view-names.ts';

const texts = localizedTexts({
  team: { en: 'Team', as: 'that a requirement is for' },
  requirement: 'Requirement',
  noHosts: 'The design has no hosts.',
  noServices: 'The design has no services.',
  noRequirements: 'The design has no requirements for other teams.',
  noFailures: 'There are no failures to list, because the API does not work in this design.',
  noAddress:
    'The design has no address for {names}, so the address columns are incomplete. Enter the missing {count|address|addresses} before you send the table.',
  noConnections: 'The design has no connections of this kind.',
});

export interface TableOptions {
  readonly language: Language;
  readonly format: TableFormat;
  readonly hasAddresses: boolean;
  /** See `ConnectionOptions`. Only for `connections`. */
  readonly betweenSites?: boolean | undefined;
}

interface TableView {
  /** The same blocks as in the design's document. A heading at the start is dropped. */
  readonly section: (index: TopologyIndex, options: TableOptions) => BlockPart;
  /** Stands in for an empty section. */
  readonly empty: Localized;
  /** What the table is missing, and does not show itself. */
  readonly gaps?: (index: TopologyIndex) => readonly Message[];
  /** For the sender of the table, and not part of it. */
  readonly notes?: (index: TopologyIndex) => readonly Inline[];
}

const requestedIndex = (design: TopologyIndex): TopologyIndex => requestedDesign(design).index;

/** A cell such as “all nodes” lists only the addresses that exist, so a rule from it could block a host. */
function missingAddressNotes(index: TopologyIndex): Message[] {
  const ends = networkConnectionsOf(index).flatMap(({ from, to }) => [...from, ...to]);
  const hosts = new Set(
    ends.flatMap(({ id, addresses }) => (addresses[0] ? [] : (index.hosts.get(id) ?? []))),
  );
  const names = nameHosts(index, [...hosts]);
  return hosts.size > 0 ? [message(texts.noAddress, { names, count: hosts.size })] : [];
}

const tableViews: Readonly<Record<TableViewId, TableView>> = {
  machines: {
    section: (index, { language, hasAddresses }) =>
      hostOrderSection(requestedIndex(index), language, hasAddresses),
    empty: texts.noHosts,
  },
  network: {
    section: (index, { language }) =>
      index.hosts.size > 0 && networkSection(requestedIndex(index), language),
    empty: texts.noHosts,
  },
  services: {
    section: (index, { hasAddresses }) => servicesSection(requestedIndex(index), hasAddresses),
    empty: texts.noServices,
  },
  connections: {
    section(index, { language, format, hasAddresses, betweenSites }) {
      const addresses = hasAddresses ? 'columns' : 'none';
      const isCsv = format === 'csv';
      const table = connectionTable(index, { language, addresses, betweenSites }, isCsv);
      return (isCsv || table.rows.length > 0) && table;
    },
    empty: texts.noConnections,
    gaps: missingAddressNotes,
    notes: (index) => [...serviceConnectionNotes(index), connectionLimits],
  },
  requirements: {
    section(design) {
      const { index, isVipAssumed } = requestedDesign(design);
      return requirementsSection(index, isVipAssumed);
    },
    empty: texts.noRequirements,
  },
  failures: { section: whatIfSection, empty: texts.noFailures },
};

export interface PrintedTable {
  /** Without a heading, because the page that takes it has its own. */
  readonly text: string;
  /** Why the table is empty, or must not be sent yet. */
  readonly warnings: readonly Message[];
  /** Explanations that are not part of the table. */
  readonly notes: readonly Message[];
}

export function printTableView(
  design: TopologyIndex,
  id: TableViewId,
  options: TableOptions,
): PrintedTable {
  const { language, format, hasAddresses } = options;
  const { section, empty, gaps, notes } = tableViews[id];
  const { index, shownText } = designForTables(design, hasAddresses);
  const show = (text: Inline): Inline => mapInlineData(text, shownText);
  const all = flattenBlocks(section(index, options)).map((block) => mapBlock(block, show));
  const blocks = all[0]?.kind === 'heading' ? all.slice(1) : all;
  const { topology } = index;
  const remarks = (notes?.(index) ?? []).map((each) => verbatim(show(each)));
  const missing = hasAddresses ? (gaps?.(index) ?? []) : [];
  if (format === 'csv') {
    if (!blocks[0]) return { text: '', warnings: [message(empty)], notes: [] };
    const text = printCsvTable(
      withPlaceholderColumn(topology, onlyTable(blocks), language),
      language,
    );
    // A CSV has no room for the sentences around its table, such as the meaning of a star.
    const around = blocks.flatMap((block) =>
      block.kind === 'paragraph' ? verbatim(block.text) : [],
    );
    return {
      text,
      warnings: [...missing, ...placeholderAddressNotes(topology, text)],
      notes: [...around, ...remarks],
    };
  }
  const marked = blocks[0]
    ? [markPlaceholders(topology, blocks, language), missing]
    : paragraph(empty);
  // `printForHugo` suits all Markdown, because MDX evaluates braces too.
  const text =
    format === 'html'
      ? htmlFileOfBlocks(inLanguage(tableViewTitles[id], language), marked, language)
      : (format === 'asciidoc' ? printAsciidoc : printForHugo)(marked, language);
  return {
    text,
    warnings: [...missing, ...placeholderAddressNotes(topology, text)],
    notes: remarks,
  };
}

/** The table of a section. The lists of “Requirements” become one, with their headings as a column. */
function onlyTable(blocks: readonly Block[]): TableBlock {
  let team: Inline = '';
  const rows = blocks.flatMap((block) => {
    if (block.kind === 'heading') team = block.text;
    return block.kind === 'list' ? block.items.map((item) => [team, item]) : [];
  });
  return (
    blocks.find((block) => block.kind === 'table') ??
    tableBlock([texts.team, texts.requirement], rows)
  );
}

function markPlaceholders(
  topology: Topology,
  blocks: readonly Block[],
  language: Language,
): BlockPart {
  const items = blocks.flatMap((block) => (block.kind === 'list' ? block.items : []));
  return [
    placeholderParagraph(topology, items, language),
    blocks.map((block) => {
      if (block.kind !== 'table') return block;
      const marked = withPlaceholderColumn(topology, block, language);
      return marked.rows.some((row) => row.at(-1) !== '') ? marked : block;
    }),
  ];
}

function mapBlock(block: Block, change: (text: Inline) => Inline): Block {
  switch (block.kind) {
    case 'heading':
    case 'paragraph':
    case 'warning':
      return { ...block, text: change(block.text) };
    case 'list':
      return { ...block, items: block.items.map(change) };
    case 'table':
      return { ...block, rows: block.rows.map((row) => row.map(change)) };
    default:
      return block;
  }
}
