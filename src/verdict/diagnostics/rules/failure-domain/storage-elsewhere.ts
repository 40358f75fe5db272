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
      'Storage “{storage}” is in “{zone}”. If that zone is lost, {hosts} {count|goes|go} down too, even though {count|it runs|they run} elsewhere.',
  },
  why: 'A virtual machine goes down if the array that holds its disks fails, no matter where the machine runs.',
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
