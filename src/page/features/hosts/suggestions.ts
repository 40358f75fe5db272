import { valuesToFill } from '../../../bundle/draft/values-to-fill.ts';
import type { Command } from '../../../design/commands/command.ts';
import { planConfirmValue } from '../../../design/commands/document/confirm-value.ts';
import { suggestedAddressRows } from '../../../design/commands/series/typed-network.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { message, type Message } from '../../../design/model/message.ts';
import { truncateList } from '../../../design/model/provenance/left-out.ts';
import { isNeutralName } from '../../../design/model/provenance/suggested-names.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import type { OpenValue } from '../../../design/site/open-values.ts';

/**
 * The values that one press may keep: names, the values that continue the user's, and the defaults
 * for an import. A placeholder address outside the real networks is rarely right, so it is not among them.
 */
export const suggestionsIn = memoizeWeak((index: TopologyIndex): readonly OpenValue[] => {
  const { topology } = index;
  return valuesToFill(index, 'installer').filter((open) =>
    open.what === 'address'
      ? suggestedAddressRows(index).has(open.element ?? '')
      : planConfirmValue(topology, open) !== undefined,
  );
});

/** Lists the generic names, such as `zone-a`, that {@link planKeepSuggestions} keeps. Undefined if there are none. */
export function keptNamesNotice(index: TopologyIndex): Message | undefined {
  const names = suggestionsIn(index).flatMap(({ what, example = '' }) =>
    what === 'name' && isNeutralName(example) ? example : [],
  );
  const text = {
    en: 'Kept {count|the name|the names} {names}. The files will use {count|it|them}.',
  };
  return names[0] ? message(text, { count: names.length, names: truncateList(names) }) : undefined;
}

/** Returns the edit that makes all of {@link suggestionsIn} the user's own values. */
export function planKeepSuggestions(index: TopologyIndex): Command {
  const commands = suggestionsIn(index).flatMap(
    (open) => planConfirmValue(index.topology, open) ?? [],
  );
  // One command keeps the values of all hosts, because there can be thousands.
  const values = commands.flatMap((each) => (each.type === 'keep' ? each.values : []));
  return {
    type: 'batch',
    label: message({ en: 'Accept suggestions' }),
    commands: [{ type: 'keep', values }, ...commands.filter(({ type }) => type !== 'keep')],
  };
}
