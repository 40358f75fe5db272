import { isUnknown } from '../../../../design/model/provenance/unknown-facts.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/no-founder',
  severity: 'warning',
  title: 'Servers that may not form one cluster',
  says: {
    none: 'In the imported files, no server founds etcd for all others. New servers with these files do not form one cluster.',
  },
  why: 'Without cluster-init, the first server of k3s uses SQLite, and no other server can join it. Each server that joins no other starts its own cluster.',
  remedy:
    'If the cluster runs, import its nodes too. Otherwise set “server” on all but the first, which needs “cluster-init” in k3s.',
  references: ['k3s documentation, "High Availability Embedded Etcd"', 'k3os issue 378'],
  wrong: (_, { design }) => isUnknown(design.topology, 'founder'),
  fix: null,
});
