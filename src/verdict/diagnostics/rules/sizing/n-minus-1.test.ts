import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './n-minus-1.ts';

const withMasterCpus = (cpus: readonly (number | undefined)[], controlPlaneCpus?: number) =>
  topology()
    .cluster(controlPlaneCpus === undefined ? {} : { controlPlaneCpus })
    .stacked(cpus.length)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ hosts }) =>
      cpus.forEach((count, at) => {
        const host = hosts[at];
        if (host && count !== undefined) host.cpus = count;
      }),
    );

ruleTester(rule, {
  valid: [
    { name: 'an unknown requirement', topology: withMasterCpus([2, 2, 2]) },
    { name: 'enough CPUs on the others', topology: withMasterCpus([4, 4, 4], 8) },
    { name: 'fractions that add up', topology: withMasterCpus([0.1, 0.2, 4], 0.3) },
    {
      name: 'one master with an unknown number of CPUs',
      topology: withMasterCpus([2, 2, undefined], 8),
    },
    { name: 'a single master', topology: withMasterCpus([4], 4) },
  ],
  invalid: [
    {
      name: 'too few CPUs without the largest master',
      topology: withMasterCpus([4, 8, 4], 10),
      diagnostics: [
        {
          messageId: 'short',
          severity: 'warning',
          targets: ['cluster', 'host-m2'],
          data: { host: 'master-2', left: 8, needed: 10 },
        },
      ],
      fix: 'none',
    },
    {
      name: 'two masters, one of which is too small for everything',
      topology: withMasterCpus([4, 4], 5),
      diagnostics: [{ messageId: 'short', data: { left: 4 } }],
      fix: 'none',
    },
  ],
});
