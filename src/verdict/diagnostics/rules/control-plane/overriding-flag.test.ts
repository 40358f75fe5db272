import { externalEtcd } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './overriding-flag.ts';

const withFlag = (list: string, name: string, value: string) =>
  topology()
    .cluster({ [list]: [{ name, value }] })
    .stacked(3);
const withEtcdDataDir = (value: string) => externalEtcd({ options: [{ name: 'data-dir', value }] });

ruleTester(rule, {
  valid: [
    {
      name: 'the port of the design',
      topology: withFlag('apiServerOptions', 'secure-port', '6443'),
    },
    {
      name: 'the pod network of the design',
      topology: withFlag('controllerManagerOptions', 'cluster-cidr', '10.244.0.0/16'),
    },
    { name: 'the usual folder', topology: withEtcdDataDir('/var/lib/etcd/') },
  ],
  invalid: [
    {
      name: 'another port',
      topology: withFlag('apiServerOptions', 'secure-port', '8443'),
      diagnostics: [{ messageId: 'port' }],
      fix: 'suggestion',
    },
    {
      name: 'another service network',
      topology: withFlag('apiServerOptions', 'service-cluster-ip-range', '10.97.0.0/16'),
      diagnostics: [{ messageId: 'network' }],
      fix: 'suggestion',
    },
    {
      name: 'another folder of etcd',
      topology: withEtcdDataDir('/data/etcd'),
      diagnostics: [{ messageId: 'folder', targets: ['etcd'] }],
      fix: 'suggestion',
    },
  ],
});
