import { optionValue } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { parseGoBoolean } from '../../../../design/model/control-plane/parse-go-boolean.ts';
import { programOfOptions, withoutOption } from '../../support/cluster-options.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { clusterSettings } from '../../../conditions/condition.ts';

const OPTION = 'leader-elect';

const lists = { manager: 'controllerManagerOptions', scheduler: 'schedulerOptions' } as const;

export const rule = ruleOnDesign({
  id: 'control-plane/leader-elect-off',
  severity: 'error',
  title: 'Leader election is off',
  says: {
    manager:
      'kube-controller-manager runs with {option}={value}, so its instances on all {masters} masters are active at once.',
    scheduler:
      'kube-scheduler runs with {option}={value}, so its instances on all {masters} masters are active at once.',
  },
  why: 'Only one controller manager and one scheduler may be active at a time. Two controller managers create the same objects twice, and two schedulers compete for the same pods.',
  remedy: 'Remove the flag. Leader election is on by default.',
  references: [
    'kubeadm, Implementation details, "Generate static Pod manifests for control plane components": https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/',
  ],
  wrong: ({ topology, controlPlanes }) => {
    const masters = controlPlanes.length;
    if (masters < 2) return false;
    return (['manager', 'scheduler'] as const).flatMap((says) => {
      const value = optionValue(topology.cluster[lists[says]], OPTION);
      if (value === undefined || parseGoBoolean(value) !== false) return [];
      const data = { option: OPTION, value, masters };
      return [{ says, data, on: [clusterSettings, ...controlPlanes] }];
    });
  },
  fix: (index, _, { messageId }) => {
    const list = messageId === 'manager' ? lists.manager : lists.scheduler;
    return {
      safe: 'Remove {option} from {program}',
      data: { option: OPTION, program: programOfOptions[list] },
      cluster: withoutOption(index, list, OPTION),
    };
  },
});
