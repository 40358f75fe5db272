import type { Cluster } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './installer-setting.ts';

const design = (cluster: Partial<Cluster>) => topology().cluster(cluster).stacked(3);
const talosWithFlag = (name: string) =>
  design({ installer: 'talos', apiServerOptions: [{ name, value: 'x' }] });

ruleTester(rule, {
  valid: [
    { name: 'another port with k3s', topology: design({ installer: 'k3s', apiServerPort: 7443 }) },
    { name: 'a flag that Talos allows', topology: talosWithFlag('oidc-client-id') },
  ],
  invalid: [
    {
      name: 'another port with RKE2',
      topology: design({ installer: 'rke2', apiServerPort: 7443 }),
      diagnostics: [{ messageId: 'port' }],
      fix: 'suggestion',
    },
    {
      name: 'another etcd with Talos',
      topology: talosWithFlag('etcd-servers'),
      diagnostics: [{ messageId: 'flag' }],
      fix: 'suggestion',
    },
  ],
});
