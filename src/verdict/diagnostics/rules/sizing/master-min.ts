import { undersizedMaster } from '../../../conditions/kubeadm.ts';
import { kubeadmLeast } from '../../../../design/graph/hardware.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  cpus: { value: kubeadmLeast.cpus, about: { en: 'minimum CPUs per master' } },
  memory: {
    value: kubeadmLeast.memoryMiB,
    unit: 'MiB',
    about: { en: 'minimum memory per master' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'sizing/master-min',
  severity: 'error',
  thresholds,
  title: 'Master below kubeadm’s minimum size',
  says: {
    cpus: 'Master “{master}” runs on host “{host}”, which has {cpus} CPU. kubeadm will fail, because it requires at least {least}.',
    memory:
      'Master “{master}” runs on host “{host}”, which has {memory} GiB of memory. kubeadm will fail, because it requires at least {least} MiB.',
  },
  why: 'On a master, kubeadm treats a failed NumCPU or Mem preflight check as an error. kubeadm init and kubeadm join exit before they change anything.',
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
