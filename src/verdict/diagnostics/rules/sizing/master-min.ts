import { undersizedMaster } from '../../../conditions/kubeadm.ts';
import { kubeadmLeast } from '../../../../design/graph/hardware.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  cpus: { value: kubeadmLeast.cpus, about: { en: 'CPUs of a master' } },
  memory: {
    value: kubeadmLeast.memoryMiB,
    unit: 'MiB',
    about: { en: 'memory of a master' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'sizing/master-min',
  severity: 'error',
  thresholds,
  title: 'Master below kubeadm’s minimum size',
  says: {
    cpus: 'Host “{host}” of master “{master}” has {cpus} CPU. kubeadm requires at least {least}.',
    memory:
      'Host “{host}” of master “{master}” has {memory} GiB of memory. kubeadm requires at least {least} MiB.',
  },
  why: 'On a master, kubeadm’s preflight checks NumCPU and Mem are errors. init and join stop before they change anything.',
  remedy: 'Give the host at least two CPUs and 2 GiB of memory.',
  field: 'cpus',
  brief: { en: '{host} is too small for a master' },
  references: [
    'kubeadm, preflight checks NumCPU and Mem; kubernetes/cmd/kubeadm/app/constants/constants.go, ControlPlaneNumCPU and ControlPlaneMem',
  ],
  wrong: undersizedMaster,
  // No fix, because editing the design cannot change the hardware.
  fix: null,
});
