import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { planEtcdPlacement } from '../../design/commands/layers/etcd-placement.ts';
import { growLayer } from '../../design/commands/layers/grow.ts';
import { giveMastersEtcd } from '../../design/commands/layers/missing-parts.ts';
import { shrinkLayer } from '../../design/commands/layers/shrink.ts';
import { addZoneCopies } from '../../design/commands/layers/zones.ts';
import { etcdAccessOf, indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildSite } from '../../design/site/site.ts';
import {
  allMembersDesign,
  ownMembersDesign,
  twoSitesDesign,
} from '../../testing/designs/witness-designs.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import type { ExportContext } from '../exporter.ts';
import { clusterEtcd, ownMemberUrl } from './etcd-access.ts';

const pick = (list: readonly { id: string }[], n: number): string =>
  list[n % list.length]?.id ?? '';
const zoneOf = (n: number): string => `zone-${'abc'[n % 3]}`;

/** `n` and `m` pick the elements. */
const edits: Readonly<Record<string, (draft: DesignDraft, n: number, m: number) => unknown>> = {
  growMasters: (draft) => growLayer(draft, 'control-plane'),
  growMembers: (draft) => growLayer(draft, 'etcd'),
  shrinkMasters: (draft) => shrinkLayer(draft, draft.index.controlPlanes, 1),
  copyZone: (draft, n) => addZoneCopies(draft, zoneOf(n), 1),
  repair: giveMastersEtcd,
  dropInZone: (draft, n, m) =>
    draft.run({
      type: 'add-component',
      kind: m % 2 === 0 ? 'etcd' : 'control-plane',
      ...(m % 3 === 0 && { withEtcd: true }),
      target: { failureDomain: zoneOf(n) },
    }),
  remove: (draft, n) =>
    draft.run({ type: 'remove', ids: [pick(draft.index.topology.components, n)] }),
  moveRole: (draft, n, m) =>
    draft.run({
      type: 'move-component',
      component: pick(draft.index.topology.components, n),
      target: { host: pick(draft.index.topology.hosts, m) },
    }),
  moveHost: (draft, n, m) =>
    draft.run({
      type: 'move-host',
      host: pick(draft.index.topology.hosts, n),
      failureDomain: zoneOf(m),
    }),
  connect: (draft, n) =>
    draft.run({ type: 'connect', from: pick(draft.index.controlPlanes, n), to: 'etcd-cluster-1' }),
  choose: (draft, n) => {
    const option = (['stacked', 'external', 'witness'] as const)[n % 3]!;
    for (const cluster of draft.index.topology.etcdClusters.slice(0, 1))
      draft.run(planEtcdPlacement(draft.index, cluster, option));
  },
};

/** The masters that kubeadm's endpoints would connect to other members than their links do. */
function contradictedMasters(design: Topology): string[] {
  const index = indexTopology(design);
  const site = buildSite(index);
  const etcd = clusterEtcd({ index, site } as ExportContext);
  const urlsOf = (host: string): string[] => {
    const address = site.hostById.get(host)?.address;
    return address === undefined ? [] : [`https://${address}:2379`];
  };
  return index.controlPlanes.flatMap((master) => {
    const access = etcdAccessOf(index, master);
    if (access?.placement !== 'external' || etcd.placement !== 'external') return [];
    const written = etcd.endpoints.flatMap((url) =>
      url === ownMemberUrl ? urlsOf(master.host) : url,
    );
    const linked = access.members.flatMap(({ host }) => urlsOf(host));
    return new Set(written).symmetricDifference(new Set(linked)).size === 0 ? [] : master.name;
  });
}

it('writes the endpoints that each master is linked to, after any edits', async () => {
  const reached = countCases();
  const steps = fc.tuple(fc.constantFrom(...Object.keys(edits)), fc.nat(20), fc.nat(20));
  await fc.assert(
    fc.property(
      fc.constantFrom(ownMembersDesign(), allMembersDesign(), twoSitesDesign()),
      fc.array(steps, { minLength: 1, maxLength: 6 }),
      (start, all) => {
        let design = start;
        for (const [name, n, m] of all) {
          const draft = new DesignDraft(indexTopology(design));
          edits[name]!(draft, n, m);
          if (draft.refused) continue;
          design = draft.index.topology;
          expect(contradictedMasters(design)).toEqual([]);
          reached(design);
        }
      },
    ),
  );
});
