import type { DesignDraft } from '../../design/commands/draft.ts';
import { apiComponents } from '../../design/graph/domains.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { listedUnknownFacts, shapeColumn } from '../../design/model/provenance/unknown-facts.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import type { OpenCell } from './cell-locations.ts';
import type { Definition } from './definition.ts';

export const shapeAnswers = localizedTexts({
  hypervisor: 'A hypervisor',
  rack: 'A rack',
  zone: 'A zone',
  storage: 'Shared storage',
  power: 'A power domain',
  switch: 'A switch',
});

/** The texts of the question about an unused column, if that column is a shape of a diagram. */
export function shapeQuestionTexts(
  index: TopologyIndex,
  cells: readonly OpenCell[],
): Pick<Definition, 'name' | 'question' | 'condition' | 'data'> {
  const ofApi = new Set(apiComponents(index).map(({ host }) => host));
  const names = cells.flatMap(({ host }) => (ofApi.has(host.id) ? host.name : []));
  return {
    name: { en: 'meaning of “{shape}” in the diagram' },
    question: { en: 'The diagram connects {names} to “{shape}”. What is it?' },
    condition: { en: '“{shape}” is not a hypervisor, location or storage' },
    data: { names: joinWithAnd(names), shape: cells[0]?.cell ?? '' },
  };
}

/**
 * Removes what an import made of a shape that turns out to be a location or storage: the worker that
 * was guessed from its label, and its lines in the description.
 * @param index the design before the answer
 */
export function removeTracesOfShape(
  draft: DesignDraft,
  index: TopologyIndex,
  column: string,
): void {
  const ids = listedUnknownFacts(index.topology).flatMap(({ element = '', ...entry }) => {
    const isGuessed = entry.column === column && entry.cell === undefined;
    const components = index.componentsOnHost.get(element) ?? [];
    return isGuessed && components.every(({ kind }) => kind === 'worker') ? element : [];
  });
  if (ids.length > 0) draft.run({ type: 'remove', ids });
  const before = index.topology.metadata.description;
  const description = withoutListedShape(before, column.slice(shapeColumn.length));
  if (description !== before)
    draft.run({ type: 'update-settings', part: 'metadata', patch: { description } });
}

/**
 * Removes a shape and its lines from the list that `withExtrasInDescription` wrote, and the heading
 * of that list if no item remains.
 */
function withoutListedShape(description: string, name: string): string {
  const isItem = (line = ''): boolean => line.startsWith('- ');
  const isOfShape = (line: string): boolean =>
    isItem(line) &&
    line
      .slice(2)
      .split(' → ')
      .some((end) => `${end} `.startsWith(`${name} `));
  const lines = description.split('\n');
  const first = lines.findIndex(isOfShape);
  const left = lines.filter((line) => !isOfShape(line));
  const isEmptied = first > 0 && /[:：]$/.test(left[first - 1] ?? '') && !isItem(left[first]);
  return (isEmptied && !isItem(left[first - 1]) ? left.toSpliced(first - 1, 1) : left).join('\n');
}
