import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templates } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { isUnknown } from '../../../design/model/provenance/unknown-facts.ts';
import { drawView } from '../../../picture/mermaid/registry.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { readFlowchart } from '../read-flowchart.ts';
import { parseFlowchart } from '../parse/flowchart-parser.ts';

async function importText(text: string): Promise<Topology> {
  const parsed = await parseFlowchart(text);
  const reading = parsed.ok && readFlowchart(parsed.flowchart, 'sketch');
  if (!reading || !reading.ok) throw new Error('not read');
  return reading.design.topology;
}

const roundTrip = (design: Topology, view: 'etcd' | 'traffic' | 'failure-domains') =>
  importText(drawView(indexTopology(design), view, { language: 'en' }).text);
const all = templates.map(({ id, build }) => [id, build()] as const);
const masters = 'm1[master 1] & m2[master 2] & m3[master 3]';

describe('a view without its design', () => {
  it.each(all.filter(([, { etcdClusters }]) => etcdClusters.length > 0))(
    'tells where the etcd of %s runs',
    async (_, design) => {
      const placements = ({ etcdClusters }: Topology) => etcdClusters.map((each) => each.placement);
      expect(placements(await roundTrip(design, 'etcd'))).toEqual(placements(design));
    },
  );

  it('keeps racks and hypervisors, whatever their names', async () => {
    const design = topology()
      .zones(1)
      .stacked(2)
      .with(({ failureDomains, hosts }) => {
        const parent = failureDomains[0]!.id;
        failureDomains.push({ id: 'r', kind: 'rack', name: 'B12', parent });
        failureDomains.push({ id: 'h', kind: 'hypervisor', name: 'titan', parent: 'r' });
        hosts[0]!.failureDomain = 'h';
      })
      .build();
    const kinds = ({ failureDomains }: Topology) =>
      failureDomains.map(({ kind, name }) => `${kind} ${name}`).toSorted();
    expect(kinds(await roundTrip(design, 'failure-domains'))).toEqual(kinds(design));
  });

  it('keeps a master that is named like another program', async () => {
    const design = topology().zones(3).stacked(3).build();
    design.hosts[0]!.name = 'loki';
    expect((await roundTrip(design, 'failure-domains')).components).toHaveLength(6);
  });

  it.each([
    ['master-#', true, 'components'],
    ['m#', true, 'components'],
    ['athos#.corp.example', true, 'components'],
    ['master-#', true, 'addresses'],
    ['master-#', false, 'addresses'],
  ] as const)(
    'keeps load balancers on the masters %s (named alike: %s, detail: %s)',
    async (name, isAlike, detail) => {
      const design = topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100').build();
      for (const [at, host] of design.hosts.entries()) {
        host.name = name.replace('#', String(at + 1));
        for (const each of design.components)
          if (each.host === host.id && isAlike) each.name = host.name;
      }
      const options = { language: 'en', detail } as const;
      const read = await importText(
        drawView(indexTopology(design), 'load-balancing', options).text,
      );
      const { componentsOnHost } = indexTopology(read);
      expect(
        read.hosts.map((host) => [
          host.name,
          ...componentsOnHost
            .get(host.id)!
            .map(({ kind }) => kind)
            .toSorted(),
        ]),
      ).toEqual(
        design.hosts.map((host) => [host.name.split('.')[0], 'control-plane', 'load-balancer']),
      );
      expect(read.links).toHaveLength(9);
    },
  );

  it('has the DNS name of the API', async () => {
    const built = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const design = { ...built, cluster: { ...built.cluster, endpoint: 'k8s.corp.example' } };
    const found = await roundTrip(design, 'traffic');
    expect([found.cluster.endpoint, isUnknown(found, 'endpoint')]).toEqual([
      'k8s.corp.example',
      false,
    ]);
  });
});

describe('a drawing by hand', () => {
  it.each([
    ['n["api.corp.example:6443"] --> v[VIP 10.0.0.9]', 'api.corp.example'],
    ['v["VIP 10.0.0.9 (see keepalived.conf)"]', ''],
    ['a[a.corp.example] & b[b.corp.example] --> v[VIP]', ''],
  ])('%s names the API “%s”', async (front, name) => {
    const { cluster } = await importText(
      `flowchart LR\n ${front}\n v --> lb[HAProxy] --> ${masters}`,
    );
    expect(cluster.endpoint).toBe(name);
  });

  it('keeps etcd external if it says so', async () => {
    const members = 'subgraph x[External etcd]\n e1[etcd 1]\n e2[etcd 2]\n end';
    const design = await importText(
      `flowchart LR\n ${members}\n a[master 1] --> e1\n b[master 2] --> e2`,
    );
    expect(design.etcdClusters).toMatchObject([{ placement: 'external' }]);
  });

  it('can show the tools beside the cluster, and things that are no hosts', async () => {
    const { components } = await importText(`flowchart LR
      GitHub --> ci[CI pipeline] --> a[Ansible deploy] --> Flux[Flux CD]
      a --> c1[Control Plane 1] & c2[Control Plane 2] & c3[Control Plane 3]
      n["Node CIDR 10.0.0.0/24"]
      subgraph Workers
        w1[node-1]
        Envoy
      end`);
    expect(components.map(({ kind }) => kind).toSorted()).toEqual([
      ...Array<string>(3).fill('control-plane'),
      'worker',
    ]);
  });
});
