import type { Command } from '../../design/commands/command.ts';
import { disputedElements } from '../../design/model/provenance/left-out.ts';
import { localized } from '../../design/model/message.ts';
import type { Fix } from './diagnostic.ts';
import type { Facts, RuleViolation, Rule, RuleFix } from './rule.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { clusterSettings, networkSettings } from '../conditions/condition.ts';
import { patchTargetCommand } from './support/target.ts';

/** Returns the edit that fixes a problem with an element, or undefined. */
export function buildRuleFix(
  { fix }: Rule,
  context: Facts,
  checked: never,
  diagnostic: RuleViolation,
): Fix | undefined {
  const { index, design } = context;
  const disputed = disputedElements(design.topology);
  if (disputed.some(({ id }) => diagnostic.targets.some((each) => each.id === id)))
    return undefined;
  const facts = { ...context, index: design } as Facts;
  const element = checked === index ? (design as never) : checked;
  const described = typeof fix === 'function' ? fix(element, facts, diagnostic) : fix;
  if (!described) return undefined;
  const commands = fixCommandsOf(described, facts, element, diagnostic);
  if (commands === undefined) return undefined;
  const { data = {} } = described;
  return 'safe' in described
    ? { kind: 'safe', label: { text: localized(described.safe), data }, commands }
    : { kind: 'suggestion', label: { text: localized(described.suggestion), data }, commands };
}

function fixCommandsOf(
  { patch, cluster, network, commands = [], edit }: RuleFix<never>,
  { index }: Facts,
  element: never,
  diagnostic: RuleViolation,
): readonly Command[] | undefined {
  if (edit !== undefined) {
    const draft = new DesignDraft(index);
    edit(draft, element, diagnostic);
    return draft.commands;
  }
  return [
    ...(patch === undefined ? [] : [patchTargetCommand(diagnostic.targets[0], patch)]),
    ...(cluster === undefined ? [] : [patchTargetCommand(clusterSettings, cluster)]),
    ...(network === undefined ? [] : [patchTargetCommand(networkSettings, network)]),
    ...commands,
  ];
}
