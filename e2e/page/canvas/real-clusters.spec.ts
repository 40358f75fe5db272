import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { layerRowsOf } from '../../../src/design/layout/layer-rows.ts';
import { topology, type TopologyBuilder } from '../../../src/testing/topology-builder.ts';
import { drawingFaults } from '../../support/drawing-faults.ts';
import { expect, test } from '../../support/fixtures.ts';

/** Gives each zone so many hypervisors, and returns their ids, one zone after the other in turn. */
function hypervisors(builder: TopologyBuilder, each: number): string[] {
  const zones = builder.build().failureDomains.map(({ id }) => id);
  return Array.from({ length: each * zones.length }, (_, at) => {
    builder.domain('hypervisor', `esx-${at + 1}`, zones[at % zones.length]);
    return `esx-${at + 1}`;
  });
}

const vip = '10.0.0.5';
const designs: Readonly<Record<string, (builder: TopologyBuilder) => TopologyBuilder>> = {
  'five masters and five members': (builder) =>
    builder.controlPlanes(5).externalEtcd(5).loadBalancers(2).vip(vip).workers(40),
  'three sites with hypervisors': (builder) => {
    const hosts = { in: hypervisors(builder.zones(3), 2) };
    return builder.stacked(5, hosts).loadBalancers(2, hosts).vip(vip).workers(40, hosts);
  },
  'thirty hypervisors': (builder) => {
    const hosts = { in: hypervisors(builder.zones(3), 10) };
    return builder.stacked(3, hosts).kubeVip(vip).workers(200, hosts);
  },
  'a witness site': (builder) => {
    const sites = { in: ['zone-a', 'zone-b'] };
    builder
      .zones(3)
      .stacked(4, sites)
      .externalEtcd(1, { in: ['zone-c'] });
    builder.loadBalancers(2, sites).vip(vip).workers(12, sites);
    return builder.with((design) => {
      const members = design.etcdClusters.flatMap((cluster) => cluster.members);
      design.etcdClusters = design.etcdClusters.slice(1).map((each) => ({ ...each, members }));
      design.links = [...new Map(design.links.map((link) => [link.id, link])).values()];
    });
  },
  'kube-vip beside load balancers': (builder) =>
    builder.zones(3).stacked(3).loadBalancers(2).vip(vip).kubeVip('10.0.0.6'),
};

test('real clusters are drawn without a fault', async ({ designer }) => {
  const { page, canvas } = designer;
  const faultsOf = async (): Promise<string[]> => {
    await canvas.zoom();
    const index = indexTopology(await designer.topology());
    const hosts = layerRowsOf(index).flatMap((row) =>
      row.hosts.map(({ id, name }) => ({ id, name, layer: row.layer })),
    );
    return page.evaluate(drawingFaults, hosts);
  };
  for (const [name, build] of Object.entries(designs)) {
    const content = JSON.stringify(build(topology(name)).build());
    await designer.openFiles({ name: `${name}.topology.json`, content });
    await expect(designer.designName).toHaveAttribute('data-stored-name', name);
    await designer.judged();
    expect.soft(await faultsOf(), name).toEqual([]);
  }
  // The check can fail: a card that is out of its row covers a line.
  await canvas
    .shape('host', 'lb-1')
    .evaluate((card) => card.style.setProperty('translate', '0 70px'));
  expect(await faultsOf()).toContain('the row of lb-1 is not its layer');
});
