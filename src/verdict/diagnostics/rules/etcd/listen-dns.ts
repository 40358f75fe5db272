import { listensOnDnsName, listenUrlsWithDnsName } from '../../../conditions/etcd.ts';
import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...listensOnDnsName,
  severity: 'error',
  title: 'etcd cannot listen on a host name',
  says: {
    name: '“{cluster}” is set to listen on {url} ({option}). etcd can listen only on IP addresses, so it will not start.',
  },
  why: 'etcd rejects a host name or an empty host with “expected IP in URL for binding”. The only name it accepts is localhost.',
  remedy: 'Use IP addresses in listen URLs. Host names are fine in advertised URLs.',
  field: 'options',
  references: [
    references.etcdOptions,
    'Measured: "expected IP in URL for binding" for a name and for an empty host; localhost starts',
  ],
  fix: (cluster) => {
    const wrong = listenUrlsWithDnsName(cluster);
    return removeEtcdFlagsFix(
      cluster,
      wrong.map(({ option }) => option),
    );
  },
});
