import { domainsOfKind, hostsOf, apiComponents } from '../../../../design/graph/domains.ts';
import { domainOfKind } from '../../../../design/graph/topology-index.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { fatalFailures } from '../../support/survival.ts';
import { nameList } from '../../../conditions/condition.ts';

/** Reports hosts of the API that have their disks in another zone, if losing that zone is fatal. */
export const rule = ruleOnDesign({
  id: 'failure-domain/storage-elsewhere',
  severity: 'warning',
  title: 'Hosts have their disks in another zone',
  says: {
    elsewhere:
      'The storage “{storage}” is in “{zone}”. If that zone is lost, {hosts} {count|stops|stop} too, although {count|it runs|they run} elsewhere.',
  },
  why: 'A virtual machine stops with the array that holds its disks, wherever it runs.',
  remedy: 'Give each host local disks, or an array in its own zone.',
  weakPoint: 'setting',
  restatesLoss: true,
  references: [
    'etcd, Hardware recommendations, Disks: https://etcd.io/docs/v3.6/op-guide/hardware/',
  ],
  wrong: (index, context) =>
    domainsOfKind(index, 'storage').flatMap((storage) => {
      const zone = domainOfKind(index, { failureDomain: storage.parent }, 'zone');
      const hosts = hostsOf(index, apiComponents(index)).filter(
        (host) => host.storage === storage.id && domainOfKind(index, host, 'zone') !== zone,
      );
      if (zone === undefined || hosts.length === 0) return [];
      if (!fatalFailures(context).some(({ id }) => id === zone.id)) return [];
      const data = {
        storage: storage.name,
        zone: zone.name,
        hosts: nameList(hosts),
        count: hosts.length,
      };
      return { data, on: [storage, zone, ...hosts] };
    }),
  // `withRepairFixes` adds the step of the repair that moves the disks.
  fix: null,
});
