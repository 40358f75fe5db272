import { ruleOnEtcdHost } from '../../support/rule-on.ts';

export const rule = ruleOnEtcdHost({
  id: 'etcd/shared-disk',
  severity: 'info',
  title: 'etcd shares its disk',
  says: {
    shared:
      'etcd on “{host}” shares its disk with the operating system, images and logs, which can delay its writes.',
  },
  why: 'Image pulls and log writes fill the disk queue, so etcd’s writes have to wait. Slow writes can cause the cluster to lose its leader.',
  remedy: 'Put the etcd data on a dedicated disk.',
  folds: 'installation',
  field: 'etcdDisk',
  references: [
    'etcd, Hardware recommendations, "Disks": https://etcd.io/docs/v3.6/op-guide/hardware/',
  ],
  wrong: ({ host, member }) => host.etcdDisk === 'shared' && { on: [host, member] },
  fix: {
    suggestion: 'Plan a dedicated disk for etcd',
    patch: { etcdDisk: 'dedicated' },
  },
});
