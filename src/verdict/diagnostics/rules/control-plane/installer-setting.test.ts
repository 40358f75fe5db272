import type { Cluster } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './installer-setting.ts';

const withSettings = (cluster: Partial<Cluster>) => topology().cluster(cluster).stacked(3);
const talosWithFlag = (name: string) =>
  withSettings({ installer: 'talos', apiServerOptions: [{ name, value: 'x' }] });

ruleTester(rule, {
  valid: [
    {
      name: 'another port with k3s',
      topology: withSettings({ installer: 'k3s', apiServerPort: 7443 }),
    },
    { name: 'a flag that Talos allows', topology: talosWithFlag('oidc-client-id') },
  ],
  invalid: [
    {
      name: 'another port with RKE2',
      topology: withSettings({ installer: 'rke2', apiServerPort: 7443 }),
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
