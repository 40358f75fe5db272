import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { elementCollections, type Topology } from '../../../design/model/topology.ts';
import { arbitraryDesign } from '../../../testing/generators/arbitrary-design.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { addPaletteItem } from '../../platform/react/addition.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createSessionStore } from '../../store/session-store.ts';

const roles = fc.constantFrom('control-plane' as const, 'worker', 'load-balancer');

const rolesOn = (design: Topology, host: string) =>
  (indexTopology(design).componentsOnHost.get(host) ?? []).map(({ kind }) => kind);

it('never changes the roles of a host with a click on Master, Worker or Load balancer', async () => {
  const added = countCases(30);
  await fc.assert(
    fc.property(arbitraryDesign, fc.nat(), roles, (design, at, kind) => {
      const stores = { document: createDocumentStore('a', design), session: createSessionStore() };
      const ids = elementCollections.flatMap((list) => design[list].map(({ id }) => id));
      stores.session.getState().select(ids.slice(at % ids.length).slice(0, 1));
      addPaletteItem(stores, { make: 'component', kind });
      const { topology: after } = stores.document.getState();
      if (after.hosts.length > design.hosts.length) added(design);
      for (const { host } of design.components)
        expect(rolesOn(after, host)).toEqual(rolesOn(design, host));
    }),
    { numRuns: Math.max(150, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});
