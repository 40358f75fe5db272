import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { rule } from './other-subnet.ts';

/** A master and a subnet in each of three zones: 10.0.1.11, 10.0.2.11 and 10.0.3.11. */
const subnetPerZone = (change: (design: Topology) => void = () => undefined) =>
  topology()
    .zones(3)
    .stacked(3)
    .with((design) => {
      design.network.hostSubnets = design.hosts.map((host, at) => {
        host.addresses = [`10.0.${at + 1}.11`];
        return { cidr: `10.0.${at + 1}.0/24`, failureDomain: host.failureDomain, stretched: false };
      });
      change(design);
    });

const moveFirstHost = ({ hosts }: Topology): void => void (hosts[0]!.failureDomain = 'zone-b');

/** Masters with these addresses in the zones a, b, c, a and b. */
const mastersAt = (addresses: string, cidr?: string) =>
  topology()
    .zones(3)
    .stacked(addresses.split(' ').length)
    .with(({ hosts, network }) => {
      for (const [at, address] of addresses.split(' ').entries()) hosts[at]!.addresses = [address];
      if (cidr) network.hostSubnets = [{ cidr, stretched: false }];
    });

const oneForeign = '10.1.0.5 10.2.0.5 10.3.0.5 10.1.0.6 10.1.0.7';

ruleTester(rule, {
  valid: [
    { name: 'two sites in one network', topology: mastersAt('10.1.0.5 10.1.0.6 10.3.0.5') },
    {
      name: 'networks within one /20',
      topology: mastersAt('10.0.1.5 10.0.2.5 10.0.3.5 10.0.1.6 10.0.1.7'),
    },
    {
      name: 'a cloud whose subnets span zones',
      topology: mastersAt(oneForeign).cluster({ environment: 'gcp' }),
    },
    {
      name: 'sites on one segment',
      topology: mastersAt(oneForeign).with(({ failureDomains }) => {
        for (const each of failureDomains) each.segment = 'metro';
      }),
    },
    {
      name: 'the network of a whole VPC',
      topology: mastersAt('10.0.0.5 10.0.16.5 10.0.32.5', '10.0.0.0/16').cluster({
        environment: 'aws',
      }),
    },
    { name: 'each host in the subnet of its zone', topology: subnetPerZone() },
    {
      name: 'AWS with a subnet for each zone',
      topology: subnetPerZone().cluster({ environment: 'aws' }),
    },
    { name: 'no subnets', topology: topology().zones(3).stacked(3) },
    {
      name: 'a stretched subnet',
      topology: subnetPerZone((design) => {
        moveFirstHost(design);
        design.network.hostSubnets[0]!.stretched = true;
      }),
    },
    {
      name: 'a host without a zone',
      topology: subnetPerZone(({ hosts }) => delete hosts[0]!.failureDomain),
    },
    {
      name: 'a host in a rack of the zone',
      topology: subnetPerZone(({ hosts, failureDomains }) => {
        failureDomains.push({ id: 'rack-1', kind: 'rack', name: 'rack-1', parent: 'zone-a' });
        hosts[0]!.failureDomain = 'rack-1';
      }),
    },
  ],
  invalid: [
    {
      name: 'one host in the assumed network of another site',
      topology: mastersAt(oneForeign),
      diagnostics: [{ messageId: 'other', targets: ['host-m5'] }],
      fix: 'none',
    },
    {
      name: 'a stated subnet in two zones of AWS',
      topology: mastersAt('10.0.0.5 10.0.6.5 10.0.32.5', '10.0.0.0/20').cluster({
        environment: 'aws',
      }),
      diagnostics: [{ messageId: 'zonal', targets: ['host-m2'] }],
      fix: 'none',
    },
    {
      name: 'a host that was moved to another zone',
      topology: subnetPerZone(moveFirstHost),
      diagnostics: [
        {
          messageId: 'other',
          severity: 'warning',
          targets: ['host-m1'],
          data: { cidr: '10.0.1.0/24' },
        },
      ],
      fix: 'none',
    },
    {
      name: 'neighbouring addresses in two zones of AWS',
      topology: topology().cluster({ environment: 'aws' }).zones(2).stacked(2),
      diagnostics: [{ messageId: 'zonal' }],
      fix: 'none',
    },
  ],
});
