import { expect, it } from 'vitest';
import { threeMasterOffers } from '../design/commands/offers/families/front.ts';
import { applyEachOffer } from '../testing/edits/offered.ts';
import { applyCommand } from '../design/commands/apply.ts';
import { printedVerdict } from '../testing/verdict/printed-verdict.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { applyFix } from '../verdict/diagnostics/fix.ts';
import { runDiagnostics } from '../verdict/diagnostics/run.ts';
import { endpointTargetOf } from '../design/graph/endpoint-target.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { layerChanges } from '../design/commands/offers/layer-changes.ts';

const singleMaster = (): Topology => templateById('single-master')!.build();

function editedCopy(design: Topology, change: (design: Topology) => void): Topology {
  const copy = structuredClone(design);
  change(copy);
  return copy;
}

const starts: readonly (readonly [string, Topology])[] = [
  ['a name', singleMaster()],
  [
    'the address of the master',
    editedCopy(singleMaster(), ({ cluster }) => (cluster.endpoint = '10.0.0.21')),
  ],
  [
    'the name of the host',
    editedCopy(singleMaster(), ({ cluster }) => (cluster.endpoint = 'Master-1')),
  ],
  [
    'a name without an endpoint',
    editedCopy(singleMaster(), (design) => Object.assign(design, { endpoints: [], links: [] })),
  ],
  [
    'an IPv6 address',
    editedCopy(singleMaster(), ({ cluster, hosts, network }) => {
      cluster.endpoint = '[fd00:0::21]';
      cluster.podSubnets = ['fd01::/48'];
      cluster.serviceSubnets = ['fd02::/112'];
      hosts[0]!.addresses = ['fd00::21'];
      network.hostSubnets = [{ cidr: 'fd00::/64', stretched: true }];
    }),
  ],
];

/** Returns the result of each built-in edit that expands `design` to three masters. */
function threeMasterVariants(design: Topology): (readonly [string, Topology])[] {
  const index = indexTopology(design);
  const fixed = runDiagnostics(index).flatMap((diagnostic) => {
    const grown =
      diagnostic.rule === 'control-plane/single-master' &&
      diagnostic.fix &&
      applyFix(design, diagnostic.fix);
    return grown ? [[diagnostic.rule, grown] as const] : [];
  });
  const candidates = applyEachOffer(threeMasterOffers, design).map(
    ({ id, after }) => [id, after.topology] as const,
  );
  const layers = layerChanges(index, ['master-1']).flatMap(({ id, command }) => {
    const result = applyCommand(design, command);
    return result.ok ? [[id, result.topology] as const] : [];
  });
  return [...fixed, ...candidates, ...layers];
}

it.each(starts)('clients use the new endpoint of a grown master: %s', (_, start) => {
  const ways = threeMasterVariants(start);
  expect(ways.length).toBeGreaterThanOrEqual(4);
  for (const [way, grown] of ways) {
    const index = indexTopology(grown);
    if (index.controlPlanes.length < 3) continue;
    const kind = endpointTargetOf(index)?.kind;
    const tolerated = computeTolerance(index).tolerates.host?.tolerated;
    expect({ way, kind, tolerated }).toMatchObject({
      kind: expect.stringMatching(/vip$|^external-lb$/),
      tolerated: 1,
    });
  }
});

it('names an API endpoint that still points to the first master', () => {
  const grown = structuredClone(threeMasterVariants(singleMaster())[0]![1]);
  grown.endpoints.unshift({ kind: 'direct', id: 'old', name: 'k8s-api' });
  grown.links.push({ kind: 'forwards', id: 'old-1', from: 'old', to: 'master-1', mode: 'active' });
  const index = indexTopology(grown);
  expect(printedVerdict(index)).toBe('Fails if master-1 is lost: clients connect only to k8s-api.');
});
