import { describe, expect, it } from 'vitest';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { templateById } from '../model/templates/registry.ts';
import type { Topology } from '../model/topology.ts';
import { isServiceWord, serviceKindOf } from './kinds.ts';
import { parseServiceLink, printServiceLink, splitServiceLinks } from './links.ts';
import { lostServices, serviceNameIn, servicesOf } from './services.ts';

const base = runCommands(
  templateById('stacked-3-zones')!.build(),
  { type: 'update-settings', part: 'cluster', patch: { endpoint: 'api.shop.net' } },
  { type: 'add-host', name: 'tools', addresses: ['10.9.0.4'] },
);
const tools = base.hosts.at(-1)!.id;

const withSettings = (
  design: Topology,
  part: 'cluster' | 'network',
  patch: Record<string, unknown>,
): Topology => runCommands(design, { type: 'update-settings', part, patch });

const withHosted = (...services: string[]): Topology =>
  runCommands(base, {
    type: 'update-element',
    collection: 'hosts',
    id: tools,
    patch: { services },
  });

const describeAll = (design: Topology): string[] =>
  servicesOf(indexTopology(design)).map((each) =>
    [
      serviceNameIn(each, 'en'),
      ...each.hosts.map(({ name }) => `on ${name}`),
      ...each.servers.map(({ text }) => text),
      ...each.links.map((link) => printServiceLink(link) + (link.isAssumed ? '?' : '')),
    ].join(', '),
  );

it.each([
  ['Harbor registry', 'registry', true],
  ['Corporate DNS', 'dns', false],
  ['jump-host 2', 'jump', true],
  ['backup master', 'backup', false],
  ['内部镜像仓库', 'registry', false],
  ['Backup DNS', 'other', false],
  ['Index', 'other', false],
])('takes “%s” for the kind %s', (name, kind, isWord) => {
  expect([serviceKindOf(name), isServiceWord(name)]).toEqual([kind, isWord]);
});

it('reads connections as people type them', () => {
  const links = splitServiceLinks(
    'All Masters: 443, 8443; Ticket machines 53/udp 30000-32767, api',
  );
  expect(links.map((text) => printServiceLink(parseServiceLink(text)))).toEqual([
    'masters 443 8443',
    'Ticket machines udp/53 30000-32767',
    'api',
  ]);
  expect(['worker 80', 'Load balancer 80'].map((text) => parseServiceLink(text).peer)).toEqual([
    'workers',
    'load-balancers',
  ]);
});

describe('a setting', () => {
  it('adds nothing while it is a placeholder', () => {
    expect(describeAll(base)).toEqual([]);
  });

  it('is named by its kind, and finds its host', () => {
    const design = withSettings(base, 'cluster', { imageRegistry: 'tools.shop.net:5000/k8s' });
    expect(describeAll(design)).toEqual(['Image registry, on tools, tools.shop.net, nodes 5000']);
  });

  it('gives its port to the service of its kind, without a second service', () => {
    const hosted = withHosted('harbor');
    expect(describeAll(hosted)).toEqual(['Harbor, on tools, nodes 443?']);
    for (const port of [443, 5000])
      expect(
        describeAll(withSettings(hosted, 'cluster', { imageRegistry: `img.shop.net:${port}` })),
      ).toEqual([`Harbor, on tools, img.shop.net, nodes ${port}`]);
  });

  it('keeps two servers of one kind apart', () => {
    const patch = {
      imageRegistry: 'a.shop.net',
      registryMirrors: ['docker.io=https://b.shop.net:8443'],
    };
    expect(describeAll(withSettings(base, 'cluster', patch))).toEqual([
      'Image registry, a.shop.net, nodes 443',
      'Image registry 2, b.shop.net, nodes 8443',
    ]);
  });

  it('never passes on a password', () => {
    const apiServerOptions = [
      { name: 'oidc-issuer-url', value: 'https://me:se/cret@sso.shop.net/ops' },
    ];
    expect(describeAll(withSettings(base, 'cluster', { apiServerOptions }))).toEqual([
      'Identity provider, sso.shop.net, masters 443, admins 443',
    ]);
  });
});

it.each([
  [['10.9.0.4'], 1],
  [['10.9.0.4', '10.200.0.53'], 0],
])('loses DNS with its host only if %j has no external server', (dnsServers, count) => {
  const index = indexTopology(withSettings(withHosted('dns'), 'network', { dnsServers }));
  expect(lostServices(index, (id) => id !== tools)).toHaveLength(count);
});
