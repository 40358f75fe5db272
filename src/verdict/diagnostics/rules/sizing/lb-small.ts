import { hardwareOf, missingHardware, occupiedHosts } from '../../../../design/graph/hardware.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  cpus: { value: 1, about: { en: 'minimum CPUs per load balancer' } },
  memory: {
    value: 1,
    unit: 'GiB',
    about: { en: 'minimum memory per load balancer' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'sizing/lb-small',
  severity: 'warning',
  thresholds,
  yieldsTo: ['sizing/master-min'],
  title: 'Host too small for a load balancer',
  says: {
    cpus: 'Host “{host}” has {cpus} {cpus|CPU|CPUs}. A load balancer with keepalived needs at least one.',
    memory:
      'Host “{host}” has {memory} GiB of memory. A load balancer with keepalived needs 1 GiB, including the operating system.',
    both: 'Host “{host}” has {cpus} {cpus|CPU|CPUs} and {memory} GiB of memory. A load balancer with keepalived needs one CPU and 1 GiB, including the operating system.',
  },
  why: 'All API clients connect through this host. If it is overloaded, connections fail. keepalived also sends its advertisements late, so the VIP fails over unnecessarily.',
  remedy: 'Give the host at least one CPU and 1 GiB of memory.',
  field: 'cpus',
  references: ['Quorate’s estimate. HAProxy, NGINX and keepalived state no minimum.'],
  wrong: (index) =>
    occupiedHosts(index, index.loadBalancers).flatMap(({ host, component }) => {
      const says = missingHardware(host, {
        cpus: thresholds.cpus.value,
        memoryGiB: thresholds.memory.value,
      });
      return says === undefined ? [] : [{ says, data: hardwareOf(host), on: [host, component] }];
    }),
  // No fix, because editing the design cannot change the hardware.
  fix: null,
});
