import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { CloudLoadBalancer, Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

const bundleOf = (document: Topology) => buildBundle(document, { language: 'en' });

function fileOf(document: Topology, path: string): string {
  return bundleOf(document).files.find((file) => file.path === path)?.content ?? '';
}

function cloudDesign(patch: Partial<CloudLoadBalancer>): Topology {
  return topology()
    .zones(2)
    .stacked(2)
    .workers(1)
    .cloudLoadBalancer('azure')
    .with(({ endpoints }) => Object.assign(endpoints[0] ?? {}, patch))
    .build();
}

const apiHostsLines = (document: Topology, host: string, file = 'quorate-hosts'): string[] =>
  fileOf(document, `hosts/${host}/etc/kubernetes/${file}`)
    .split('\n')
    .filter((line) => line.includes('api.example.internal'));

describe('masters that use their own address for the endpoint', () => {
  const document = cloudDesign({ selfAccess: 'hosts-file', address: '10.0.0.99' });

  it('do so after the join, also the first master', () => {
    expect(apiHostsLines(document, 'master-1')).toEqual(['10.0.0.99 api.example.internal']);
    expect(apiHostsLines(document, 'master-1', 'quorate-hosts-joined')).toEqual([
      '10.0.0.11 api.example.internal',
    ]);
    expect(apiHostsLines(document, 'master-2')).toEqual(['10.0.0.99 api.example.internal']);
    expect(apiHostsLines(document, 'master-2', 'quorate-hosts-joined')).toEqual([
      '10.0.0.12 api.example.internal',
    ]);
    expect(apiHostsLines(document, 'worker-1')).toEqual(['10.0.0.99 api.example.internal']);
  });

  it('are configured by install.sh, which runs again after the join', () => {
    expect(fileOf(document, 'hosts/master-2/install.sh')).toContain(
      '\nupdate_etc_hosts_for_own_api_server\n',
    );
    const lines = fileOf(document, 'RUNBOOK.md').split('\n');
    const join = lines.findIndex((line) => line.includes('join.sh'));
    expect(lines[join + 1]).toBe('./on master-2 ./master-2/install.sh');
  });

  it('do not exist if /etc/hosts cannot help, and the runbook says why', () => {
    const other = cloudDesign({ selfAccess: 'hosts-file', address: '10.0.0.99', port: 443 });
    expect(apiHostsLines(other, 'master-1')).toEqual(['10.0.0.99 api.example.internal']);
    expect(fileOf(other, 'RUNBOOK.md')).toContain('it listens on a different port');
    const address = cloudDesign({ selfAccess: 'hosts-file', address: '10.0.0.99' });
    address.cluster.endpoint = '10.0.0.99';
    expect(fileOf(address, 'RUNBOOK.md')).toContain(
      'the API endpoint is an IP address, not a name',
    );
  });
});

describe('the runbook', () => {
  it('explains how to create a cloud load balancer', () => {
    const document = cloudDesign({
      provider: 'other',
      zones: ['zone-a'],
      crossZone: false,
      targetType: 'ip',
    });
    const runbook = fileOf(document, 'RUNBOOK.md');
    expect(runbook).toContain('. Forward `tcp/6443` to `tcp/6443` on each master');
    expect(runbook).toContain('Enable the load balancer in each of these zones: zone-a');
    expect(runbook).toContain('`target_type=ip`');
    expect(runbook).toContain('Turn off cross-zone balancing');
    expect(fileOf(cloudDesign({ provider: 'gcp' }), 'RUNBOOK.md')).toContain(
      `apply -var 'joining=[`,
    );
  });

  it('lists tasks for others: firewalls, DHCP and name servers', () => {
    const document = topology()
      .zones(2)
      .stacked(2)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .with(({ network }) => {
        network.firewalls.push({ failureDomain: 'zone-a', allow: [] });
        network.dhcpRanges.push('10.0.0.50-10.0.0.150');
        network.dnsServers.push('10.0.0.53', 'nonsense');
      })
      .build();
    const runbook = fileOf(document, 'RUNBOOK.md');
    expect(runbook).toContain(
      'The firewall for “zone-a” must allow the following traffic between the hosts in this design: `tcp/6443`, `tcp/10250`, `tcp/2379`, `tcp/2380`, `vrrp`, `udp/8472`.',
    );
    expect(runbook).toContain('Exclude `10.0.0.100` from the DHCP range `10.0.0.50-10.0.0.150`');
    expect(runbook).toContain(
      '`10.0.0.53`, add a record that points `api.example.internal` to `10.0.0.100`',
    );
    expect(runbook).not.toContain('nonsense');
  });
});

describe('hosts without firewall rules', () => {
  const document = topology()
    .stacked(1)
    .with(({ network }) => {
      network.hostFirewall = false;
    })
    .build();

  it('get none, and a note and the README say so', () => {
    const { files, notes } = bundleOf(document);
    expect(files.filter(({ path }) => /nft|firewall/.test(path))).toEqual([]);
    expect(notes.map((note) => renderMessage(note.message, 'en'))).toContainEqual(
      expect.stringContaining('Firewall rules are turned off in the design, so none are included'),
    );
    expect(fileOf(document, 'README.md')).toContain(
      'Firewall rules are turned off in the design, so none are included',
    );
    expect(fileOf(document, 'hosts/master-1/install.sh')).not.toMatch(/k8s-ha|nft/);
  });
});

it('lists no other workers on the nodes of a large design', () => {
  const document = topology().stacked(3).workers(201).build();
  const lines = fileOf(document, 'hosts/worker-7/etc/kubernetes/quorate-hosts').split('\n');
  expect(lines.flatMap((line) => /^[\d.]+ (\S+)$/.exec(line)?.[1] ?? [])).toEqual([
    'api.example.internal',
    'master-1',
    'master-2',
    'master-3',
    'worker-7',
  ]);
});
