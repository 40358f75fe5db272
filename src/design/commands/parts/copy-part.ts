import { domainChain, type TopologyIndex } from '../../graph/topology-index.ts';
import { emptyCopiedPart, type CopiedPart } from '../../model/copied-part.ts';
import { notesInDesign, withDesignNotes } from '../../model/notes.ts';
import { mapEndpointLocations } from '../../model/load-balancing/outside-balancer.ts';
import { hasHolders, isOutsideBalancer } from '../../model/schema/endpoint-traits.ts';
import type { Host } from '../../model/topology.ts';
import { locationsIn } from '../../model/storage.ts';
import { applyPatch } from '../support/patch-elements.ts';

/**
 * Copies the selection as a part: domains and hosts with their contents, components with their
 * host, etcd clusters with their members, and the links and memberships between all of these. The
 * part also has the storage of its hosts.
 */
export function copySelectedElements(
  index: TopologyIndex,
  selection: Iterable<string>,
): CopiedPart {
  const { topology } = index;
  const selected = new Set(selection);
  const domains = new Set(
    locationsIn(topology).flatMap(({ id }) =>
      domainChain(index, id).some((domain) => selected.has(domain.id)) ? [id] : [],
    ),
  );
  const wholeHosts = new Set(
    topology.hosts.flatMap(({ id, failureDomain }) =>
      selected.has(id) || (failureDomain !== undefined && domains.has(failureDomain)) ? [id] : [],
    ),
  );
  const ofClusters = new Set(
    topology.etcdClusters.flatMap(({ id, members }) =>
      selected.has(id) ? members.map(({ component }) => component) : [],
    ),
  );
  const components = topology.components.filter(
    ({ id, host }) => selected.has(id) || wholeHosts.has(host) || ofClusters.has(id),
  );
  const carriers = new Set(components.flatMap(({ host }) => (wholeHosts.has(host) ? [] : [host])));
  const kept = new Set([
    ...domains,
    ...wholeHosts,
    ...carriers,
    ...components.map(({ id }) => id),
    ...topology.endpoints.flatMap(({ id }) => (selected.has(id) ? [id] : [])),
  ]);
  for (const { id, storage } of topology.hosts)
    if (storage !== undefined && kept.has(id)) kept.add(storage);
  const partial: string[] = [];
  const etcdClusters = topology.etcdClusters.flatMap((cluster) => {
    const members = cluster.members.filter(({ component }) => kept.has(component));
    if (members.length === 0) return [];
    if (members.length < cluster.members.length) partial.push(cluster.id);
    kept.add(cluster.id);
    return [{ ...cluster, members }];
  });
  const notes = notesInDesign(topology).filter(
    ({ on }) => on !== undefined && (domains.has(on) || wholeHosts.has(on)),
  );
  return {
    carriers: [...carriers],
    partial,
    topology: {
      ...withDesignNotes(emptyCopiedPart(topology.metadata.name).topology, notes),
      failureDomains: topology.failureDomains
        .filter(({ id }) => kept.has(id))
        .map((domain) => withoutUncopiedReference(domain, 'parent', kept))
        .map((domain) => withoutUncopiedReference(domain, 'through', kept)),
      hosts: topology.hosts
        .filter(({ id }) => kept.has(id))
        .map((host) => withoutUncopiedReference(host, 'failureDomain', kept))
        // A role that is copied alone leaves the services of its host behind.
        .map((host) =>
          carriers.has(host.id) ? (applyPatch(host, { services: undefined }) as Host) : host,
        ),
      components,
      etcdClusters,
      endpoints: topology.endpoints
        .filter(({ id }) => kept.has(id))
        .map((endpoint) => {
          if (isOutsideBalancer(endpoint)) {
            return mapEndpointLocations(endpoint, (id) => (kept.has(id) ? id : undefined));
          }
          return hasHolders(endpoint)
            ? { ...endpoint, members: endpoint.members.filter((id) => kept.has(id)) }
            : endpoint;
        }),
      links: topology.links.filter(({ from, to }) => kept.has(from) && kept.has(to)),
    },
  };
}

function withoutUncopiedReference<T extends object, K extends keyof T & string>(
  element: T,
  key: K,
  kept: ReadonlySet<string>,
): T {
  const container = element[key];
  if (typeof container !== 'string' || kept.has(container)) return element;
  const copy = { ...element };
  delete copy[key];
  return copy;
}

export function isEmptyCopy({ topology }: CopiedPart): boolean {
  const { failureDomains, hosts, endpoints } = topology;
  return failureDomains.length + hosts.length + endpoints.length === 0;
}
