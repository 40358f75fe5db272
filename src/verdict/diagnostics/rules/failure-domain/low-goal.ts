import { survivalGoalOf } from '../../../../design/model/requirements/survival-goal.ts';
import { describeSurvival } from '../../../statement/describe-survival.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/** Reports a design that has outgrown the goal “No failure”, such as a lab with three masters. */
export const rule = ruleOnDesign({
  id: 'failure-domain/low-goal',
  severity: 'info',
  title: 'The goal requires no failure tolerance',
  says: {
    low: 'The design survives the loss of a host, but its goal is only “No failure”. If a later change removed this redundancy, the check would still pass.',
  },
  why: 'With this goal, a single point of failure is not an error. Production warnings, such as the one for missing backups, are also turned off.',
  remedy: 'Set “Must survive” to “Any one host” or higher.',
  references: [references.model],
  wrong: (_, { design, verdict }) => {
    const { hosts, zones } = survivalGoalOf(design.topology.checks).survive;
    if (hosts + zones > 0 || describeSurvival(design).state !== 'survives') return false;
    return (verdict().tolerates.host?.tolerated ?? 0) > 0;
  },
  fix: {
    suggestion: 'Raise the goal to “Any one host”',
    edit: (draft) => {
      const patch = { profile: 'production', goal: undefined };
      draft.run({ type: 'update-settings', part: 'checks', patch });
    },
  },
});
