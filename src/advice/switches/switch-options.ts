import type { Command } from '../../design/commands/command.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { commandLabel } from '../../design/commands/labels/describe-command.ts';
import { frontEditLabels } from '../../design/commands/offers/families/front.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { asSentences } from '../../verdict/statement/statement.ts';
import { worseVerdictAfter, type WorseVerdict } from '../consequences.ts';
import type { PropertyChooser } from './choosers.ts';
import { propertySwitchCommands } from './property-switch.ts';
import { effectsOfSwitch, wordEffects } from './describe-switch.ts';
import { planSwitch } from './plan-switch.ts';
import { switchFront } from './switch-front.ts';

/** One option of a property's chooser. */
export interface SwitchOption {
  readonly command: Command;
  /** What else the option changes, to say before it is chosen. */
  readonly effects: Message | undefined;
  /** The same, to say afterwards. */
  readonly notice: Message | undefined;
  readonly worse: WorseVerdict | undefined;
}

/**
 * Plans the switch of a property to `option`. The software also has the options `external` and
 * `cloud`, which replace the load balancers. Undefined if the switch is not possible.
 * @param past the designs of the undo history, oldest first
 * @param selected the ids of the elements whose property it is
 */
export function planSwitchOption(
  index: TopologyIndex,
  past: readonly Topology[],
  property: PropertyChooser,
  option: string,
  selected: readonly string[],
): SwitchOption | undefined {
  const front = property === 'software' && (option === 'external' || option === 'cloud') && option;
  const edit = (draft: DesignDraft): void => {
    if (front) return switchFront(draft, front);
    for (const each of propertySwitchCommands(draft.index, property, option, selected))
      draft.run(each);
  };
  const chooser = front ? 'front' : property;
  const planned = planSwitch(index, past, chooser, edit);
  const [first] = front ? [] : propertySwitchCommands(index, property, option, selected);
  const command = planned.draft.toBatch(
    first ? commandLabel(index.topology, first) : message(frontEditLabels[front || 'external']),
  );
  if (command === undefined) return undefined;
  const effects = effectsOfSwitch(index, planned, chooser);
  const said = (when: 'coming' | 'done'): Message | undefined =>
    effects.length === 0 ? undefined : asSentences(wordEffects(effects, when));
  const worse = worseVerdictAfter(index, planned.draft.index);
  return { command, effects: said('coming'), notice: said('done'), worse };
}
