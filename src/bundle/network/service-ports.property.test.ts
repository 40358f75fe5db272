import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage, verbatim } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { hostsOfPeer } from '../../design/services/links.ts';
import { servicesOf } from '../../design/services/services.ts';
import { nameHosts } from '../../report/host-sets.ts';
import { serviceFirewallNotes } from '../../report/service-firewall-notes.ts';
import { designWithInstaller } from '../../testing/generators/arbitrary-installer.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const link = fc
  .tuple(
    fc.constantFrom('hosts', 'masters', 'workers', 'etcd', 'load-balancers', 'Auditors'),
    fc.constantFrom(
      '443',
      '2379',
      '2380',
      '6443',
      '9100',
      '10250',
      'udp/8472',
      'udp/2379',
      '10000-11000',
    ),
  )
  .map((words) => words.join(' '));

const designs = fc
  .record({
    isStacked: fc.boolean(),
    hostFirewall: fc.constantFrom(true, true, false),
    host: fc.option(fc.nat(6)),
    from: fc.array(link, { maxLength: 3 }),
    to: fc.array(link, { minLength: 1, maxLength: 3 }),
  })
  .map(({ isStacked, hostFirewall, host, from, to }): Topology => {
    const base = topology().loadBalancers(2);
    if (isStacked) base.stacked(3);
    else base.controlPlanes(2).externalEtcd(3);
    const design = base.workers(2).vip('10.0.0.100').build();
    design.network.hostSubnets = [{ cidr: '10.0.0.0/24', stretched: false }];
    Object.assign(design.network, { hostFirewall, services: [{ name: 'Probe', from, to }] });
    if (host !== null) design.hosts[host]!.services = ['Probe'];
    return design;
  });

it('has every port that a service needs on a cluster host open, or names it in a note', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const index = indexTopology(design);
      const notes = serviceFirewallNotes(index).map((each) => renderMessage(each, 'en'));
      // Without rules, the zip opens nothing, not even the ports that the cluster itself needs.
      const withRules = { ...design, network: { ...design.network, hostFirewall: true } };
      const { files } = buildBundle(withRules, { language: 'en' });
      const textOf = (prefix: string, ending: string): string =>
        files
          .flatMap(({ path, content }) =>
            path.startsWith(prefix) && path.endsWith(ending) ? content : [],
          )
          .join('\n');
      const [{ hosts: own, links } = { hosts: [], links: [] }] = servicesOf(index);
      /** A note names a host by its name or by a role. */
      const names = (note: string, name: string): boolean =>
        note.includes(name) ||
        ['nodes', 'masters', 'workers', 'etcd', 'load-balancers']
          .map((peer) => hostsOfPeer(index, peer)!)
          .some(
            (all) =>
              all.some((each) => each.name === name) &&
              note.includes(renderMessage(verbatim(nameHosts(index, all)), 'en')),
          );
      for (const { peer, ports, isInbound } of links) {
        const others = hostsOfPeer(index, peer);
        const sources = isInbound ? others : own[0] && own;
        for (const target of isInbound ? own : (others ?? [])) {
          if (sources?.every((each) => each === target)) continue;
          const { protocol, first, last } = ports[0]!;
          const numbers = [...new Set([first, last])].join('-');
          const folder = `hosts/${target.name}/`;
          const isNamed = (kind: string, port: string): boolean =>
            notes.some(
              (note) => note.includes(kind) && note.includes(port) && names(note, target.name),
            );
          const opened = /^\s*open_ports [\d'].*/m.exec(textOf(folder, 'install.sh'))?.[0] ?? '';
          expect(
            opened.includes(`${numbers}/${protocol}`) ||
              isNamed('does not open', `${protocol}/${numbers}`),
            `${protocol}/${numbers} on ${target.name}`,
          ).toBe(true);
          // A source outside the design is in no allow-list.
          if (sources || protocol !== 'tcp' || !design.network.hostFirewall) continue;
          const dropped =
            textOf(folder, '.nft')
              .match(/dport .* drop/g)
              ?.join()
              .match(/\d+/g) ?? [];
          const hit = dropped.map(Number).filter((port) => first <= port && port <= last);
          expect(hit.filter((port) => !isNamed('drop', `tcp/${port}`))).toEqual([]);
        }
      }
    }),
    { numRuns: 25 },
  );
});

it.each(['kubeadm', 'rke2', 'kubespray'] as const)(
  'prints a note once in the README for %s',
  (id) => {
    const design = topology().loadBalancers(2).stacked(3).workers(2).vip('10.0.0.100').build();
    design.network.services = [{ name: 'Ingress' }];
    const { files, notes } = buildBundle(designWithInstaller(id, design), { language: 'en' });
    const readme = files.find(({ path }) => path === 'README.md')!.content;
    expect(readme.split('does not open ports for Ingress')).toHaveLength(2);
    expect(notes.map(({ message }) => renderMessage(message, 'en')).join()).toContain('Ingress');
  },
);
