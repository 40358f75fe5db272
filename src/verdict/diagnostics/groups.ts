import type { Localized } from '../../design/model/message.ts';
import type { Rule, RuleGroup } from './rule.ts';

/** The groups of rules, in the order in which they are shown. */
export const ruleGroups: Readonly<Record<RuleGroup, Localized>> = {
  etcd: { en: 'etcd' },
  lb: { en: 'Load balancing and VIPs' },
  'control-plane': { en: 'Control plane' },
  'failure-domain': { en: 'Failure domains' },
  network: { en: 'Network' },
  naming: { en: 'Names' },
  security: { en: 'Security' },
  sizing: { en: 'Sizing' },
};

export const ruleGroupIds = Object.keys(ruleGroups).filter(isRuleGroup);

export function ruleGroupOf(rule: Rule): RuleGroup {
  const group = rule.id.split('/')[0] ?? '';
  if (!isRuleGroup(group)) throw new Error(`no group of rules: ${group}`);
  return group;
}

function isRuleGroup(text: string): text is RuleGroup {
  return Object.hasOwn(ruleGroups, text);
}
