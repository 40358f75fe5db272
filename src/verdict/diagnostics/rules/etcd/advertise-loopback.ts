import { advertiseOptions, advertisesLoopback } from '../../../conditions/etcd.ts';
import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import {
  findEtcdFlagUrls,
  isLoopbackOrWildcardUrl,
} from '../../../../design/model/control-plane/etcd-options.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...advertisesLoopback,
  severity: 'error',
  title: 'etcd advertises an unreachable address',
  says: {
    own: '“{cluster}” advertises {url} ({option}). Other hosts that use this address connect to themselves instead of to the etcd member.',
    alone:
      'The only member of “{cluster}” advertises {url} ({option}), so no other master can join.',
  },
  why: 'Members and clients connect to the advertised URLs. With an address such as 127.0.0.1 or 0.0.0.0, each of them connects to its own host instead.',
  remedy:
    'Advertise each host’s own address, as the bundle does. If a member is already running, also update its peer URL with “etcdctl member update”.',
  field: 'options',
  references: [
    'etcd FAQ, "What is the difference between listen-<client,peer>-urls, advertise-client-urls or initial-advertise-peer-urls?": https://etcd.io/docs/v3.6/faq/',
    references.etcdClustering,
  ],
  fix: (cluster) => {
    const wrong = findEtcdFlagUrls(cluster, advertiseOptions, isLoopbackOrWildcardUrl);
    return removeEtcdFlagsFix(
      cluster,
      wrong.map(({ option }) => option),
    );
  },
});
