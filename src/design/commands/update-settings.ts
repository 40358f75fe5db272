import { followInstaller } from './follow-installer.ts';
import { message, type Localized } from '../model/message.ts';
import { partNames, propertyLabels } from '../model/properties.ts';
import { topologySchema } from '../model/topology.ts';
import type { CommandDefinition } from './definition.ts';
import { parseOrRefuse, applyPatch } from './edit.ts';

const changed: Localized = { en: 'Change {part}: {fields}' };

/** A profile is a ready goal, and replaces any other one. */
function withNewGoal(
  part: string,
  patch: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  return part === 'checks' && 'profile' in patch ? { goal: undefined, ...patch } : patch;
}

export const updateSettings: CommandDefinition<'update-settings'> = {
  apply(topology, { part, patch }) {
    const before = topology[part];
    const after = parseOrRefuse(
      topologySchema.shape[part],
      applyPatch(before, withNewGoal(part, patch)),
    );
    return JSON.stringify(after) === JSON.stringify(before)
      ? topology
      : followInstaller(topology.cluster, { ...topology, [part]: after });
  },
  label(_before, { part, patch }) {
    const fields = propertyLabels(part, Object.keys(patch));
    return message(changed, { part: partNames[part], fields });
  },
};
