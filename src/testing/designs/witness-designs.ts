import { twoSitesWitness } from '../../design/model/templates/two-sites-witness.ts';
import { etcdAccessOf, indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runCommands } from '../edits/run-commands.ts';
import { topology, type TopologyBuilder } from '../topology-builder.ts';

/** Two masters in each of two sites, each using only its own member, and a witness. */
export const ownMembersDesign = (): Topology => twoSitesWitness.build();

/** The same hosts, with each master linked to the whole cluster. */
export const allMembersDesign = (): Topology =>
  runCommands(ownMembersDesign(), { type: 'connect', from: 'master-1', to: 'etcd-cluster-1' });

/** The same without the witness, so that etcd is stacked. */
export const twoSitesDesign = (): Topology =>
  runCommands(ownMembersDesign(), { type: 'remove', ids: ['host-witness'] });

/** What each master uses: `own`, `all`, `some`, `stacked` or `none`. */
export function etcdUseOfMasters(design: Topology): string[] {
  const index = indexTopology(design);
  return index.controlPlanes.map((master) => {
    const access = etcdAccessOf(index, master);
    if (access?.placement !== 'external') return access?.placement ?? 'none';
    if (access.members.length === access.cluster.members.length) return 'all';
    return access.members.every(({ host }) => host === master.host) ? 'own' : 'some';
  });
}

/** A finished design as a builder, for `ruleTester`. */
export const asBuilder = (design: Topology): TopologyBuilder =>
  topology()
    .unlinked()
    .with((document) => Object.assign(document, design));
