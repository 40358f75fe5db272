import { apiAddressOf, apiEndpointOf } from '../../design/graph/endpoint-target.ts';
import {
  backendsOf,
  hostOf,
  nodeAddress,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import type { Component } from '../../design/model/topology.ts';
import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import { isWaived } from '../../design/model/requirements/waivers.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { servicesOf, type Service } from '../../design/services/services.ts';
import { networkSettings } from './condition.ts';

/** Whether the API has a name that only DNS resolves, because /etc/hosts cannot hold it. */
export function needsDnsForApi(index: TopologyIndex): boolean {
  const isName = index.topology.cluster.endpoint.trim() !== '' && apiAddressOf(index) === undefined;
  return isName && !hasApiIpAddress(index);
}

/**
 * The DNS services of which clients need one to find the API. Empty if they need none, or if the
 * user has waived the rule about it.
 */
export const dnsServicesForApi = memoizeWeak((index: TopologyIndex): readonly Service[] => {
  const { waivers } = index.topology.checks;
  const isNeeded =
    needsDnsForApi(indexWithoutAssumptions(index)) &&
    !isWaived(waivers, 'network/endpoint-dns-internal', networkSettings.id);
  return isNeeded ? servicesOf(index).filter(({ kind }) => kind === 'dns') : [];
});

/**
 * Whether the design has an address for the API, which the bundle can write into /etc/hosts of the
 * nodes. It belongs to the first endpoint, or without one to the load balancers or masters.
 */
function hasApiIpAddress(index: TopologyIndex): boolean {
  const endpoint = apiEndpointOf(index);
  const hasIpAddress = (component: Component): boolean =>
    canonicalIp(nodeAddress(hostOf(index, component)) ?? '') !== undefined;
  switch (endpoint?.kind) {
    case 'vip':
    case 'kube-vip':
    case 'cloud-lb':
    case 'external-lb':
      return canonicalIp(endpoint.address) !== undefined;
    case 'dns':
      if (endpoint.healthChecks === true) return false;
      return backendsOf(index, endpoint.id).some(({ component }) => hasIpAddress(component));
    default:
      return [...index.loadBalancers, ...index.controlPlanes].some(hasIpAddress);
  }
}
