import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Host } from '../../design/model/topology.ts';
import type { RequestFlow } from './flows.ts';
import type { PictureScope } from './scope.ts';

/** Whether every master of a row has a load balancer, and each of these reaches all masters. */
export function hasFullBalancerMesh(
  index: TopologyIndex,
  scope: PictureScope,
  flows: readonly RequestFlow[],
  hosts: readonly Host[],
): boolean {
  const masters = index.controlPlanes.filter(({ id }) => scope.works(id));
  const inRow = new Set(hosts.map(({ id }) => id));
  const reached = new Set(flows.map(({ from, to }) => `${from} ${to}`));
  return masters.every((master) => {
    const beside = index.componentsOnHost.get(master.host) ?? [];
    const own = beside.filter(({ id, kind }) => kind === 'load-balancer' && scope.works(id));
    return (
      inRow.has(master.host) &&
      own.some(({ id }) => masters.every(({ id: to }) => reached.has(`${id} ${to}`)))
    );
  });
}
