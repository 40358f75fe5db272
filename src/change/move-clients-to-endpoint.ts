import { sameValue } from '../design/diff/same-value.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { freeId, usedIds } from '../design/model/ids.ts';
import { message } from '../design/model/message.ts';
import { nodeProxyOf } from '../design/model/node-proxy.ts';
import type { Endpoint, Topology } from '../design/model/topology.ts';
import { apiServerSans } from '../design/site/cert-sans.ts';
import { buildSite } from '../design/site/site.ts';
import { installFiles } from './steps/install-files.ts';
import { moveClients, type SiteEndpoint } from './steps/move-clients.ts';
import { renewNames } from './steps/renew-names.ts';
import type { PlanDraft } from './draft.ts';
import { startNodeProxies, stopNodeProxies } from './steps/node-proxies.ts';
import { withoutElements, withArrivals } from './evolve.ts';
import { filesDesign } from './files-design.ts';
import { withRunningVersions } from './upgrades.ts';

/**
 * Moves clients to the new endpoint while the old one still works. First its name is added to the
 * certificates, then the hosts of the cluster switch, then all other clients.
 * @param today the endpoint before the first step
 * @param certified names in the masters' certificates before the first step
 */
export function moveClientsToEndpoint(
  draft: PlanDraft,
  today: SiteEndpoint,
  certified: readonly string[],
): void {
  const index = indexTopology(draft.goal);
  const wanted = { index, site: buildSite(index) };
  const front = wanted.site.endpoint;
  if (front.host === undefined || !mustMove(today, front)) return;
  // No design says for certain which names a certificate has, so the step asks each master.
  if (front.host !== today.host) {
    const names = [certified, apiServerSans(draft), apiServerSans(wanted)].flat();
    renewNames(draft, front, [...new Set(names)]);
  }
  const old = nodeProxyOf(draft.now.endpoints);
  const proxy = nodeProxyOf(draft.goal.endpoints);
  const after = withNewFront(draft);
  installFiles(
    draft,
    message({ en: 'Point the cluster’s hosts to the new endpoint' }),
    filesDesign(draft, after),
    after,
  );
  if (proxy !== undefined && old === undefined) startNodeProxies(draft);
  moveClients(draft, today, front, draft.now);
  if (old !== undefined && proxy === undefined) stopNodeProxies(draft, old);
}

function mustMove(today: SiteEndpoint, front: SiteEndpoint): boolean {
  // The files of the nodes tell their proxies which masters there are.
  const hasProxies = [today, front].every(({ endpoint }) => endpoint?.kind === 'node-proxy');
  if (hasProxies && today.host === front.host && today.port === front.port) return false;
  const same =
    today.host === front.host &&
    today.port === front.port &&
    sameValue(today.addresses, front.addresses);
  return !same && today.host !== undefined && front.host !== undefined;
}

/**
 * In a design without an endpoint, clients use the first load balancer or master. Adds an endpoint
 * for it, because otherwise new hosts would join through an endpoint that does not work yet.
 */
export function keepWayIn(draft: PlanDraft): void {
  const { now, goal, index, site } = draft;
  const [first] = [...index.loadBalancers, ...index.controlPlanes];
  const front = buildSite(indexTopology(goal)).endpoint;
  if (now.endpoints.length > 0 || first === undefined || !mustMove(site.endpoint, front)) return;
  const id = freeId('endpoint-of-today', new Set([...usedIds(now), ...usedIds(goal)]));
  const kind = first.kind === 'load-balancer' ? 'dns' : 'direct';
  draft.adoptUnplannedChanges({
    ...now,
    endpoints: [{ kind, id, name: first.name }],
    links: [
      ...now.links,
      { kind: 'forwards', id: `${id}-to-${first.id}`, from: id, to: first.id, mode: 'active' },
    ],
  });
}

/**
 * Returns the running design with the endpoints of the target design first, because the first
 * endpoint is the one that clients use.
 */
function withNewFront(draft: PlanDraft): Topology {
  const { goal } = draft;
  const proxy = nodeProxyOf(goal.endpoints);
  const now = proxy === undefined ? draft.now : withArrivals(draft.now, goal, [proxy.id]);
  const components = new Set(goal.components.map(({ id }) => id));
  const places = new Map(goal.endpoints.map(({ id }, at) => [id, at]));
  const rank = (id: string): number => places.get(id) ?? places.size;
  // DNS and direct endpoints are not programs, so the old ones do not continue to work. Old proxies
  // on the nodes do, but no node uses them any longer.
  const isOver = ({ id, kind }: Endpoint): boolean =>
    !places.has(id) && (kind === 'direct' || kind === 'dns' || kind === 'node-proxy');
  const over = now.endpoints.filter(isOver);
  const nothingGoes =
    now.components.every(({ id }) => components.has(id)) &&
    now.endpoints.every((endpoint) => places.has(endpoint.id) || isOver(endpoint));
  if (nothingGoes) return withRunningVersions(goal, now);
  const rest = withoutElements(
    now,
    goal,
    over.map(({ id }) => id),
  );
  return {
    ...rest,
    cluster: { ...now.cluster, endpoint: goal.cluster.endpoint },
    endpoints: rest.endpoints.toSorted((a, b) => rank(a.id) - rank(b.id)),
  };
}
