import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { withAddressesByName } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { hasAddress } from '../../model/schema/endpoint-traits.ts';
import { endpointKinds } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { offerFamilies } from '../offers/registry.ts';
import { ensureEndpointOfKind, frontKinds, switchLoadBalancing } from './front.ts';
import { isPlaceholderIn } from '../../../testing/designs/placeholders.ts';

/** Designs whose API address is one of the first that Quorate would propose for a new host. */
const designs = fc
  .record({
    address: fc.constantFrom('10.0.0.10', '10.0.0.11', '10.0.0.24', '10.0.0.25'),
    hasSubnet: fc.boolean(),
    isNamed: fc.boolean(),
  })
  .map(({ address, hasSubnet, isNamed }) => {
    const builder = topology()
      .stacked(3)
      .kubeVip(address)
      .cluster({ endpoint: isNamed ? address : '' });
    return withAddressesByName((hasSubnet ? builder.oneSegment() : builder).build());
  });

type Edit = (draft: DesignDraft) => unknown;

function indexAfterEdit(index: TopologyIndex, edit: Edit): TopologyIndex {
  const draft = new DesignDraft(index);
  edit(draft);
  return draft.refused ? index : draft.index;
}

const endpointEditsOf = (index: TopologyIndex): (readonly [string, Edit])[] => [
  ...frontKinds.map((front): [string, Edit] => [
    front,
    (draft) => switchLoadBalancing(draft, front),
  ]),
  ...endpointKinds.map((kind): [string, Edit] => [
    kind,
    (draft) => ensureEndpointOfKind(draft, index.topology.endpoints[0], kind),
  ]),
  ...offerFamilies
    .flatMap((family) => [...family(index)])
    .map(({ id, edit }) => [id, edit] as const),
];

const hostAddresses = (index: TopologyIndex) =>
  index.topology.hosts.flatMap(({ addresses }) => addresses);
const addressesOfEndpoints = (index: TopologyIndex) =>
  index.topology.endpoints.filter(hasAddress).map(({ address }) => address);

it('proposes no address that has another owner before or after the edit', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(designs, (design) => {
      for (const front of frontKinds) {
        const before = indexAfterEdit(indexTopology(design), (draft) =>
          switchLoadBalancing(draft, front),
        );
        for (const [id, edit] of endpointEditsOf(before)) {
          const now = indexAfterEdit(before, edit);
          const hosts = hostAddresses(now);
          const added = hosts.filter((each) => !hostAddresses(before).includes(each));
          if (added.length > 0) reached(design);
          expect({
            id,
            shared: [before, now]
              .flatMap(addressesOfEndpoints)
              .filter((each) => [...hostAddresses(before), ...hosts].includes(each)),
            twice: hosts.length - new Set(hosts).size,
            unmarked: added.filter((each) => !isPlaceholderIn(now.topology, each)),
          }).toEqual({ id, shared: [], twice: 0, unmarked: [] });
        }
      }
    }),
  );
});
