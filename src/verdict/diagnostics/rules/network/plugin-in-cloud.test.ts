import type { Cluster } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './plugin-in-cloud.ts';

const design = (cluster: Partial<Cluster>, masters = 3) =>
  topology()
    .cluster({ installer: 'k0s', environment: 'azure', ...cluster })
    .stacked(masters);

ruleTester(rule, {
  valid: [
    { name: 'Calico', topology: design({ podNetwork: 'calico' }) },
    { name: 'the Flannel of k3s', topology: design({ installer: 'k3s' }) },
    { name: 'no cloud', topology: design({ environment: 'on-premises' }) },
    { name: 'one node', topology: design({}, 1) },
  ],
  invalid: [
    {
      name: 'k0s on Azure',
      topology: design({}),
      diagnostics: [{ messageId: 'azure', severity: 'error' }],
      fix: 'suggestion',
    },
    {
      name: 'k0s on AWS',
      topology: design({ environment: 'aws' }),
      diagnostics: [{ messageId: 'other', severity: 'warning' }],
      fix: 'suggestion',
    },
  ],
});
