import { vipCandidateComponents } from '../../design/graph/connections.ts';
import { storedLinkId } from '../../design/graph/device-cards.ts';
import type { PlayedLine, PlayedShape } from '../../verdict/analysis/scenario/played-scene.ts';
import {
  backendsOf,
  etcdMemberIdsOfLink,
  storesInLinks,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import type { Component, Endpoint } from '../../design/model/topology.ts';
import type { PictureScope } from './scope.ts';
import type { LineColour } from './table.ts';

/**
 * Traffic from an endpoint or component to a component. Both work, unless `loses` is set: then the
 * target still gets requests but cannot answer.
 */
export interface RequestFlow {
  readonly from: string;
  readonly to: string;
  readonly colour: LineColour;
  readonly standby: boolean;
  readonly loses?: boolean;
}

/**
 * The request flows between endpoints, load balancers, masters and etcd. Failed elements send none.
 */
export function requestFlowsOf(index: TopologyIndex, scope: PictureScope): readonly RequestFlow[] {
  const { components, endpoints } = index.topology;
  return [
    ...endpoints
      .filter(({ id }) => scope.works(id))
      .flatMap((each) => endpointFlows(index, scope, each)),
    ...components
      .filter(({ id }) => scope.works(id))
      .flatMap((each) => componentFlows(index, scope, each)),
  ];
}

/** Whether several hosts hold a VIP in a simulation, because they cannot reach each other. */
export function isHeldOnBothSides(
  index: TopologyIndex,
  shapes: ReadonlyMap<string, PlayedShape> | undefined,
  endpoint: Endpoint,
): boolean {
  const holders = vipCandidateComponents(index, endpoint).filter(({ id }) => {
    const { holds = '', fate } = shapes?.get(id) ?? {};
    return fate !== 'unreachable' && `, ${holds}, `.includes(`, ${endpoint.name}, `);
  });
  return shapes !== undefined && holders.length > 1;
}

function endpointFlows(
  index: TopologyIndex,
  scope: PictureScope,
  endpoint: Endpoint,
): RequestFlow[] {
  const { id: from, kind } = endpoint;
  const process = kind === 'vip' ? 'keepalived' : 'kube-vip';
  const isHeldTwice = isHeldOnBothSides(index, scope.scene?.shapes, endpoint);
  const holders = vipCandidateComponents(index, endpoint).filter(
    ({ id }) => scope.works(id) || isHeldTwice,
  );
  return [
    // The first holder has the VIP, and the others are on standby. In a simulation, the simulated
    // link states decide instead.
    ...holders.flatMap(({ id: to }, at): RequestFlow[] => {
      const state = scope.scene?.link({ id: `${from} ${to}`, from, to, process });
      if (state === 'failed') return [];
      // The holder on the side without the API still gets the requests of that side.
      if (!scope.works(to))
        return state === 'carries' || state === 'loses'
          ? [{ from, to, colour: 'line', standby: false, loses: true }]
          : [];
      const standby = scope.scene === undefined ? at > 0 : state !== 'carries';
      return [{ from, to, colour: 'line', standby }];
    }),
    ...backendFlows(index, scope, from),
  ];
}

function backendFlows(index: TopologyIndex, scope: PictureScope, from: string): RequestFlow[] {
  const losesRequests = (link: PlayedLine): boolean => scope.scene?.link(link) === 'loses';
  return backendsOf(index, from)
    .filter(
      ({ component, link }) =>
        losesRequests(link) || (scope.works(component.id) && isLinkUp(scope, link)),
    )
    .map(({ component, link }) => ({
      from,
      to: component.id,
      colour: 'line',
      loses: losesRequests(link),
      standby:
        link.mode === 'standby' && !losesRequests(link) && scope.scene?.link(link) !== 'carries',
    }));
}

/** Whether requests can pass a link: it has not failed, and its ends can reach each other. */
function isLinkUp(scope: PictureScope, link: PlayedLine): boolean {
  return !scope.isDown(storedLinkId(link.id)) && scope.scene?.link(link) !== 'cut';
}

function componentFlows(
  index: TopologyIndex,
  scope: PictureScope,
  { id, kind }: Component,
): RequestFlow[] {
  if (kind !== 'control-plane') return backendFlows(index, scope, id);
  return storesInLinks(index, id).flatMap((link) =>
    etcdMemberIdsOfLink(index, link)
      .filter(
        (to) => index.components.has(to) && scope.works(to) && isLinkUp(scope, { ...link, to }),
      )
      .map((to): RequestFlow => ({ from: id, to, colour: 'etcdLine', standby: false })),
  );
}
