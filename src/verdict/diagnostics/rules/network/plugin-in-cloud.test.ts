import type { Cluster } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './plugin-in-cloud.ts';

const k0sOnAzure = (cluster: Partial<Cluster>, masters = 3) =>
  topology()
    .cluster({ installer: 'k0s', environment: 'azure', ...cluster })
    .stacked(masters);

ruleTester(rule, {
  valid: [
    { name: 'Calico', topology: k0sOnAzure({ podNetwork: 'calico' }) },
    { name: 'the Flannel of k3s', topology: k0sOnAzure({ installer: 'k3s' }) },
    { name: 'no cloud', topology: k0sOnAzure({ environment: 'on-premises' }) },
    { name: 'one node', topology: k0sOnAzure({}, 1) },
  ],
  invalid: [
    {
      name: 'k0s on Azure',
      topology: k0sOnAzure({}),
      diagnostics: [{ messageId: 'azure', severity: 'error' }],
      fix: 'suggestion',
    },
    {
      name: 'k0s on AWS',
      topology: k0sOnAzure({ environment: 'aws' }),
      diagnostics: [{ messageId: 'other', severity: 'warning' }],
      fix: 'suggestion',
    },
  ],
});
