import { valuesToFill } from '../../../bundle/draft/values-to-fill.ts';
import type { Command } from '../../../design/commands/command.ts';
import {
  planConfirmValue,
  planKeepExamples,
} from '../../../design/commands/document/confirm-value.ts';
import { suggestedAddressRows } from '../../../design/commands/series/typed-network.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { followedInterfaceEntry } from '../../../design/model/provenance/example-values.ts';
import {
  followedNameEntry,
  hasSuggestedName,
  namedElementsOf,
  newHostNameEntry,
} from '../../../design/model/provenance/suggested-names.ts';
import { message } from '../../../design/model/message.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import type { OpenValue } from '../../../design/site/open-values.ts';

/**
 * The values that one press may keep: those that continue the user's, and the defaults for an
 * import. An example address outside the real networks is rarely right, so it is not among them.
 */
export const suggestionsIn = memoizeWeak((index: TopologyIndex): readonly OpenValue[] => {
  const { topology } = index;
  return [
    ...namedElementsOf(topology).flatMap((each): OpenValue[] =>
      hasSuggestedName(topology, each)
        ? [{ what: 'name', element: each.id, example: each.name }]
        : [],
    ),
    ...valuesToFill(index, 'installer').filter((open) =>
      open.what === 'address'
        ? suggestedAddressRows(index).has(open.element ?? '')
        : open.what !== 'name' && planConfirmValue(topology, open) !== undefined,
    ),
  ];
});

/** Returns the edit that makes all of {@link suggestionsIn} the user's own values. */
export function planKeepSuggestions(index: TopologyIndex): Command {
  const all = suggestionsIn(index);
  const entries = all.flatMap(({ what, element: id = '', example = '' }) => {
    if (what === 'name') return [followedNameEntry(example), newHostNameEntry(example)];
    if (what === 'interface') return followedInterfaceEntry({ id, interface: example });
    return what === 'address' ? (index.hosts.get(id)?.addresses ?? example) : [];
  });
  const defaults = all.flatMap((open) =>
    open.example === undefined ? (planConfirmValue(index.topology, open) ?? []) : [],
  );
  return {
    type: 'batch',
    label: message({ en: 'Keep the suggestions' }),
    commands: [planKeepExamples(index.topology, new Set(entries)), ...defaults],
  };
}
