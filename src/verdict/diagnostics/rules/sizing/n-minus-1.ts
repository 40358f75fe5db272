import { hostsOf } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { clusterSettings } from '../../../conditions/condition.ts';

/**
 * Reports masters with too few CPUs left after the largest one fails. Skips a single master, which
 * control-plane/single-master reports.
 */
export const rule = ruleOnDesign({
  id: 'sizing/n-minus-1',
  severity: 'warning',
  title: 'No headroom after losing a master',
  says: {
    short:
      'If “{host}” fails, the remaining masters have {left} CPU in total, but the control plane needs {needed}.',
  },
  why: 'When a master fails, the others immediately take over all its clients. If they are undersized, one failure can take them all down.',
  remedy: 'Give the masters more CPUs, or add another master.',
  field: 'controlPlaneCpus',
  references: [
    'Kubernetes, Considerations for large clusters, "Control plane components": https://kubernetes.io/docs/setup/best-practices/cluster-large/',
    references.kubeadmHa,
  ],
  needs: { needed: ({ topology }) => topology.cluster.controlPlaneCpus },
  wrong: (index, { needed }) => {
    const hosts = hostsOf(index, index.controlPlanes);
    const known = hosts.flatMap(({ cpus }) => cpus ?? []);
    if (hosts.length < 2 || known.length < hosts.length) return false;
    const most = Math.max(...known);
    const largest = hosts.find(({ cpus }) => cpus === most);
    // Rounded to hundredths, to remove floating-point errors from fractional CPUs.
    const left = Math.round((known.reduce((sum, cpus) => sum + cpus, 0) - most) * 100) / 100;
    if (largest === undefined || left >= needed) return false;
    return { data: { host: largest.name, left, needed }, on: [clusterSettings, largest] };
  },
  // No fix, because editing the design cannot change the hardware.
  fix: null,
});
