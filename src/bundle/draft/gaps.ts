import { nameOf } from '../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { labelOfLocation } from '../../design/site/location-labels.ts';
import { unfilledValueLabel, type OpenValue } from '../../design/site/open-values.ts';
import { command } from '../../format/shell.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { settingFor } from '../../design/site/value-settings.ts';

const texts = localizedTexts({
  value: { en: '{name}: {value}', as: 'chosen' },
  none: 'none',
  foreign: 'the provider’s name is missing',
  taken:
    '{name} has the same node label as another location, so nodes in both locations are left without that label.',
  enter: 'Enter them in Quorate’s Hosts panel, or with a command such as {command}.',
});

/** A line for the list of a draft, such as “Interface of lb-1: eth0”. */
export function describeGap(index: TopologyIndex, gap: OpenValue): Message {
  const { what, element = '' } = gap;
  if (what === 'node-label' && index.domains.get(element)?.nodeLabel !== undefined)
    return message(texts.taken, { name: nameOf(index, element) });
  const isForeign = what === 'node-label' && labelOfLocation(index, element) !== undefined;
  const value = gap.example ?? message(isForeign ? texts.foreign : texts.none);
  return message(texts.value, { name: unfilledValueLabel(index, gap), value });
}

/** Says where the user enters the values of `gapsOfConfigFiles`. */
export function howToFillGaps(index: TopologyIndex, gaps: readonly OpenValue[]): Message {
  const settings = gaps.flatMap((gap) => ['--set', settingFor(index, gap)]);
  const edit = inlineCode(command('quorate', 'edit', 'FILE', ...settings));
  return message(texts.enter, { command: edit });
}
