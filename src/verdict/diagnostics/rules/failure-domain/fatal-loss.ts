import { clusterSettings } from '../../../conditions/condition.ts';
import { sayVerdict } from '../../../statement/say-verdict.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * Repeats the verdict of a design that does not survive a loss. `checkDesign` keeps this note only
 * if no other problem explains the loss, as when the goal accepts it.
 */
export const rule = ruleOnDesign({
  id: 'failure-domain/fatal-loss',
  severity: 'info',
  title: 'One loss interrupts the API',
  says: { loss: '{verdict}.' },
  why: 'The verdict names every single loss that interrupts the API, even if the goal or a waiver accepts it.',
  remedy: 'Add or move hosts as the recommended repair does, or accept this risk.',
  references: [references.model],
  wrong: (index, { design }) => {
    const { state, losesRequests, sentence, ids } = sayVerdict(design);
    if (state !== 'fails' && !(state === 'survives' && losesRequests)) return false;
    const [first = clusterSettings, ...others] = ids.flatMap((id) =>
      index.elements.has(id) ? { id } : [],
    );
    return { data: { verdict: sentence }, on: [first, ...others] };
  },
  fix: null,
});
