import { describeSurvival } from '../../../statement/describe-survival.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * The fallback error for a design whose API is down without any failure. It makes the check fail
 * even if no other rule finds the cause.
 */
export const rule = ruleOnDesign({
  id: 'control-plane/api-down',
  severity: 'error',
  lastResort: ['down'],
  title: 'The API is down even without a failure',
  says: { down: '{verdict}.' },
  why: 'Every request needs a path from the API endpoint to a master that can reach etcd. Without such a path, redundancy does not help.',
  remedy:
    'Connect the API endpoint to the masters, and place them where they can reach each other.',
  references: [references.kubeadmHa, references.model],
  wrong: (_, { design }) => {
    const { likely, sentence } = describeSurvival(design);
    return likely === 'down' && { data: { verdict: sentence } };
  },
  fix: null,
});
