import { topology } from '../../../../testing/topology-builder.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './same-hypervisor.ts';

/** Two hypervisors named `esx-1`, each in its own `kind` of location, and a third one. */
const twins = (kind: 'rack' | 'zone') =>
  topology()
    .domain(kind, 'a')
    .domain(kind, 'b')
    .domain('hypervisor', 'esx-1', 'a')
    .domain('hypervisor', 'twin', 'b')
    .domain('hypervisor', 'esx-3', 'b')
    .with(({ failureDomains }) => (failureDomains[3]!.name = 'esx-1'));
const each = { in: ['esx-1', 'twin', 'esx-3'] };

ruleTester(rule, {
  valid: [
    { name: 'in different zones', topology: twins('zone').stacked(3, each).kubeVip('10.0.0.100') },
    {
      name: 'one of them has only a worker',
      topology: twins('rack')
        .stacked(1, { in: ['esx-1'] })
        .workers(1, { in: ['twin'] }),
    },
  ],
  invalid: [
    {
      name: 'in two racks',
      topology: twins('rack').stacked(3, each).kubeVip('10.0.0.100'),
      diagnostics: [{ messageId: 'same', targets: ['esx-1', 'twin'] }],
      fix: 'none',
    },
  ],
});
