import { etcdFlagValueOf } from '../../../../design/model/control-plane/etcd-options.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

/**
 * The etcd flags whose URLs must use TLS. Metrics URLs need not: they expose no cluster data, and
 * kubeadm serves them over HTTP on loopback.
 */
const urlOptions = [
  'listen-client-urls',
  'listen-client-http-urls',
  'listen-peer-urls',
  'advertise-client-urls',
  'initial-advertise-peer-urls',
  'initial-cluster',
];

const plain = /(^|[,=\s])http:\/\//gi;

export const rule = ruleOnEtcd({
  id: 'etcd/plain-http',
  severity: 'error',
  title: 'etcd without TLS',
  says: {
    plain:
      '“{cluster}” uses plain HTTP in {options}, so anyone who can reach the port can read every Secret and write data.',
  },
  why: 'etcd stores all Secrets and permissions, and only certificates protect it. Over plain HTTP, etcd does not ask for a certificate, even on the loopback interface.',
  remedy: 'Use https:// in every client and peer URL.',
  field: 'options',
  references: [references.etcdSecurity],
  wrong: (cluster) => {
    const options = urlOptions.filter(
      (name) => (etcdFlagValueOf(cluster, name) ?? '').search(plain) >= 0,
    );
    return options.length > 0 && { data: { options } };
  },
  // Uses `edit` instead of `patch`, so that the fix is dropped if `https` makes a value too long to
  // be accepted.
  fix: {
    suggestion: 'Use https in every URL',
    edit: (draft, { id, options }) =>
      draft.patch('etcdClusters', id, {
        options: options.map((option) =>
          urlOptions.includes(option.name)
            ? { ...option, value: option.value.replace(plain, '$1https://') }
            : option,
        ),
      }),
  },
});
