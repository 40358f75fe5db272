import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { isEtcdFlagOff } from '../../../../design/model/control-plane/etcd-options.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

const guards = ['client-cert-auth', 'peer-client-cert-auth'];

/**
 * Reports flags that turn off etcd's client or peer certificate checks. The bundle and kubeadm turn
 * both on by default.
 */
export const rule = ruleOnEtcd({
  id: 'etcd/no-client-auth',
  severity: 'error',
  title: 'etcd does not require client certificates',
  says: {
    off: '“{cluster}” has {options} turned off, so anyone on the network can control the cluster.',
  },
  why: 'TLS alone only encrypts the traffic. To control who can read, write or join as a member, etcd must also require certificates from the etcd CA.',
  remedy: 'Set client-cert-auth and peer-client-cert-auth to true, as the bundle does.',
  field: 'options',
  references: [references.etcdSecurity],
  wrong: (cluster) => {
    const options = guards.filter((name) => isEtcdFlagOff(cluster, name));
    return options.length > 0 && { data: { options } };
  },
  fix: (cluster) => removeEtcdFlagsFix(cluster, guards),
});
