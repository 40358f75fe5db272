import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import { forgetSshHostKey } from '../../../bundle/shell/remote.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';

/**
 * Returns the command that a host needs if it replaces a lost one at the same address. Every new
 * machine has another ssh key, and ssh refuses it as long as it remembers the old one.
 */
export function forgetSshKeyItems(draft: PlanDraft, at: SiteHost): PlanItem[] {
  const address = at.address ?? at.name;
  if (!draft.lostAddresses.has(address)) return [];
  return [
    stepText(
      {
        en: '{host} has the address of a lost host, but another ssh key. Remove the old key from this machine:',
      },
      { host: at.name },
    ),
    stepCommands(forgetSshHostKey(at)),
  ];
}
