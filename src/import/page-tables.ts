import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { truncateList } from '../design/model/provenance/left-out.ts';
import { isUnknown } from '../design/model/provenance/unknown-facts.ts';
import type { Topology } from '../design/model/topology.ts';
import type { ImportedDesign } from './importer.ts';
import { withLeftOut } from './left-out.ts';

const texts = localizedTexts({
  unused:
    'Quorate did not use the hosts in the {count|table at line|tables at lines} {lines}. To use them, paste them separately, or import with --from table.',
  unread:
    'Quorate did not read the {count|table at line|tables at lines} {lines}, which may list hosts.',
});

/** The numbers of masters and etcd members. A number is 0 if the source does not state it. */
type LayerSizes = readonly [masters: number, members: number];

/** The tables beside the diagrams of a page. */
export interface PageTables {
  readonly file: string;
  /** The tables that were read as one list of hosts, by their first lines. */
  readonly list?: { readonly lines: readonly number[]; readonly sizes: LayerSizes };
  /** The first lines of all other tables. */
  readonly unread: readonly number[];
}

export function layerSizesOf(topology: Topology): LayerSizes {
  const count = (kind: string): number =>
    topology.components.filter((each) => each.kind === kind).length;
  return [
    isUnknown(topology, 'masters') ? 0 : count('control-plane'),
    isUnknown(topology, 'etcd-placement') ? 0 : count('etcd'),
  ];
}

/** Whether the design and the page's list state other numbers of masters or etcd members. */
export function differsFromList(topology: Topology, { list }: PageTables): boolean {
  return layerSizesOf(topology).some((size, at) => {
    const listed = list?.sizes[at] ?? 0;
    return size > 0 && listed > 0 && size !== listed;
  });
}

/** Names each table of a page as not used. */
export function unusedTableMessages({ list, unread }: PageTables): Message[] {
  const about = (lines: readonly number[]) => ({
    lines: truncateList(lines.map(String)),
    count: lines.length,
  });
  return [
    ...(list ? [message(texts.unused, about(list.lines))] : []),
    ...(unread.length > 0 ? [message(texts.unread, about(unread))] : []),
  ];
}

/**
 * Names the page's tables in the design of a diagram. A list of hosts that contradicts the diagram
 * makes the design incomplete.
 */
export function comparedWithTables(design: ImportedDesign, tables: PageTables): ImportedDesign {
  const { file, list, unread } = tables;
  const differs = differsFromList(design.topology, tables);
  const place = `${file}:${list?.lines[0]}`;
  return {
    ...design,
    topology: withLeftOut(design.topology, differs ? [{ kind: 'page-table', place }] : []),
    requests: [
      ...(design.requests ?? []),
      ...unusedTableMessages(differs ? { file, unread } : tables),
    ],
  };
}
