import { localizedTexts, message } from '../../design/model/message.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { StepOutcome } from '../documents/readme-step.ts';
import { rancherUnit, type RancherId, type RancherMode } from './rancher.ts';

/** The texts that the READMEs of both downloads share. */
export const rancherTexts = localizedTexts({
  prepareTitle: 'Prepare the nodes',
  noError: 'The commands should finish without an error.',
  noLogin: 'If SSH fails, fix the login problem, and repeat this step before you continue.',
  started:
    'The commands should finish without an error, and {status} on the host should show that the service is running.',
  notStarted:
    'Otherwise, check the error message and {log} on that host. If a download failed or a wait timed out, check the host’s DNS and firewalls.',
});

export function rancherStartOutcome(id: RancherId, mode: RancherMode): StepOutcome {
  const unit = rancherUnit(id, mode);
  return {
    expected: message(rancherTexts.started, { status: inlineCode(`systemctl status ${unit}`) }),
    ifFails: message(rancherTexts.notStarted, { log: inlineCode(`journalctl -u ${unit}`) }),
  };
}
