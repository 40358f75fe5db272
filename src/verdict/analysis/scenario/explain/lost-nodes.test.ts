import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { inEnglish, scenarioTexts } from '../../../../testing/verdict/tell-scenario.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { describeLostNodes } from './lost-nodes.ts';

/** Describes the loss of the first `count` of ten nodes. The first six are in the first zone. */
function nodeLossText(count: number, zones: readonly string[]): string {
  const design = topology().zones(2).stacked(3).workers(7).build();
  const domains = design.failureDomains.filter(({ kind }) => kind === 'zone');
  for (const [at, zone] of domains.entries()) zone.name = zones[at] ?? '';
  for (const [at, host] of design.hosts.entries()) host.failureDomain = domains[at < 6 ? 0 : 1]?.id;
  const ids = design.hosts.map(({ id }) => id);
  return describeLostNodes(indexTopology(design), ids.slice(0, count), true)
    .map(inEnglish)
    .join(' ');
}

it('keeps a CoreDNS pod, and evicts, when a labelled zone is lost', () => {
  expect(nodeLossText(6, ['fra', 'muc'])).toMatch(
    /start elsewhere\. If a CoreDNS pod was running there, .* up to 72 s\.$/,
  );
});

it('promises neither for zones that setup.sh does not label by itself', () => {
  const said = nodeLossText(6, ['zone-a', 'zone-b']);
  expect(said).toContain('evicted only if the nodes have zone labels');
  expect(said).toContain('every lookup fails until one is rescheduled, which takes about 350 s');
});

it('can lose all CoreDNS pods with hosts of two zones', () => {
  expect(nodeLossText(7, ['fra', 'muc'])).toContain('every lookup fails');
});

it('evicts nothing from a zone of which 55 % or more, but not all, is down', () => {
  expect(nodeLossText(3, ['fra', 'muc'])).toContain('are evicted');
  expect(nodeLossText(4, ['fra', 'muc'])).toContain('does not evict');
});

it('loses all lookups with the only worker of k0s, whose controllers run no pods', () => {
  const design = topology()
    .cluster({ installer: 'k0s' })
    .stacked(3)
    .workers(1)
    .kubeVip('10.0.0.100');
  expect(JSON.stringify(scenarioTexts(design, { failed: ['host-w1'] }))).toMatch(
    /stay Pending.*every lookup fails/,
  );
});

it('gives an estimate if a master and a member of external etcd fail together', () => {
  const index = indexTopology(topology().controlPlanes(2).externalEtcd(3).workers(2).build());
  const said = (...failed: string[]) =>
    describeLostNodes(index, failed, true).map(inEnglish).at(-1);
  expect(said('host-m1', 'host-e1')).toContain('fail for about 112 s');
  expect(said('host-m1')).toContain('fail for up to 72 s');
});
