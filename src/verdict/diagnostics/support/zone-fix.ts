import { DesignDraft } from '../../../design/commands/draft.ts';
import { addVoter, growLayer } from '../../../design/commands/layers/grow.ts';
import { enoughLocations, spreadLayer } from '../../../design/commands/layers/spread-layer.ts';
import { proposeZones, spreadVoters } from '../../../design/commands/layers/spread.ts';
import { votersOf } from '../../../design/graph/topology-index.ts';
import type { Component } from '../../../design/model/topology.ts';
import { evaluateScenario } from '../../analysis/evaluate.ts';
import type { UnavailabilityCause } from '../../analysis/verdict.ts';
import { apiLossOf } from './survival.ts';

/**
 * Moves or adds etcd members, load balancers and masters so that the API survives the loss of
 * `zone`. Rejects the draft if that is not enough.
 */
export function makeZoneLossSurvivable(draft: DesignDraft, zone: string): void {
  const stateWithoutZone = () => evaluateScenario(draft.index, { failed: [zone] })[0];
  const failsWith = (cause: UnavailabilityCause): boolean =>
    stateWithoutZone()?.causes.includes(cause) === true;
  const spread = (layer: readonly Component[]): void =>
    spreadLayer(draft, layer, 'zone', layer.length - 1);
  for (const cluster of failsWith('no-quorum') ? draft.index.topology.etcdClusters : []) {
    proposeZones(draft, enoughLocations);
    if (votersOf(draft.index, cluster).length % 2 === 0) addVoter(draft, cluster);
    spreadVoters(draft, cluster, 'zone');
  }
  if (failsWith('no-endpoint')) {
    const { loadBalancers, componentsOnHost } = draft.index;
    const canMove = loadBalancers.some(({ host }) => componentsOnHost.get(host)?.length === 1);
    if (canMove && loadBalancers.length > 1) spread(loadBalancers);
    else if (loadBalancers.length > 0) growLayer(draft, 'load-balancer');
  }
  if (failsWith('no-control-plane')) spread(draft.index.controlPlanes);
  const state = stateWithoutZone();
  if (state === undefined || apiLossOf(state) !== undefined) draft.refuse();
}
