import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, renderMessage, type Language } from '../../design/model/message.ts';
import { groupBlock, tableBlock, type BlockPart } from '../../report/blocks/block.ts';
import { cutLinksNote } from '../../report/what-if-table.ts';
import {
  leaderZoneOf,
  linkName,
  linksToCut,
  sidesOfCut,
} from '../../verdict/analysis/scenario/cut-links.ts';
import { cutOutcomeCell, cutOutcomeClause } from '../../verdict/analysis/scenario/tell-cut-link.ts';
import { printedName } from '../names.ts';

const texts = localizedTexts({ title: 'If a link between zones is cut' });

/** One row for each link between zones, the most harmful first. */
export function cutLinksBlocks(index: TopologyIndex): BlockPart {
  const rows = linksToCut(index).map((link) => [
    linkName(index, link),
    cutOutcomeCell(index, sidesOfCut(index, link)),
  ]);
  return rows.length > 0 && groupBlock(texts.title, tableBlock([], rows), cutLinksNote);
}

/** The same in the documented JSON format. `zones` is in the order that `--cut` needs for this result. */
export function cutLinksJson(index: TopologyIndex, language: Language) {
  return linksToCut(index).map((link) => {
    const sides = sidesOfCut(index, link);
    const leader = leaderZoneOf(index, sides);
    return {
      zones: link.map((id) => printedName(index, id)),
      leaderIn: leader === undefined ? null : printedName(index, leader),
      text: renderMessage(cutOutcomeClause(index, sides), language),
    };
  });
}
