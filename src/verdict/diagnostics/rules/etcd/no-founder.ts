import { isUnknown } from '../../../../design/model/provenance/unknown-facts.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

export const rule = ruleOnEtcd({
  id: 'etcd/no-founder',
  severity: 'warning',
  title: 'Servers may not form a single cluster',
  says: {
    none: 'The imported files do not set up a first server that initialises etcd and that all the others join. If you install new servers from these files, they will not form a single cluster.',
  },
  why: 'Without cluster-init, the first k3s server uses SQLite, and other servers cannot join it. Any server that is not configured to join another one starts its own cluster.',
  remedy:
    'If the cluster is already running, also import the output of “kubectl get nodes”. Otherwise, set “server” on every server except the first. With k3s, also set “cluster-init” on the first.',
  references: ['k3s documentation, "High Availability Embedded Etcd"', 'k3os issue 378'],
  wrong: (_, { design }) => isUnknown(design.topology, 'founder'),
  fix: null,
});
