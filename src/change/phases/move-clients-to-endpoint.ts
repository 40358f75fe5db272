import { sameValue } from '../../design/model/utils/same-value.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { freeId, usedIds } from '../../design/model/ids.ts';
import { message } from '../../design/model/message.ts';
import { nodeProxyOf } from '../../design/model/load-balancing/node-proxy.ts';
import { hasAddress, isOnlyAName } from '../../design/model/schema/endpoint-traits.ts';
import type { Endpoint, Topology } from '../../design/model/topology.ts';
import type { ApiEndpoint } from '../../design/site/api-endpoint.ts';
import { apiServerSans } from '../../design/site/cert-sans.ts';
import { buildSite } from '../../design/site/site.ts';
import { handOverVip } from '../steps/endpoint/hand-over-vip.ts';
import { installFiles } from '../steps/files/install-files.ts';
import { moveClients } from '../steps/endpoint/move-clients.ts';
import { oldApiNameHostsEntry } from '../steps/endpoint/old-name.ts';
import { planApiCertRenewal } from '../steps/endpoint/plan-api-cert-renewal.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { startNodeProxies, stopNodeProxies } from '../steps/endpoint/node-proxies.ts';
import {
  withoutElements,
  withAddedElements,
  endpointReplacedBy,
  withTargetLinks,
} from '../designs/intermediate-design.ts';
import { designForConfigFiles } from '../designs/design-for-config-files.ts';
import { withRunningVersions } from '../designs/running-versions.ts';

/**
 * Plans the steps that move API clients from their current endpoint to that of the target design.
 */
export class Clients {
  readonly #draft: PlanDraft;
  /** The endpoint that clients use at this point of the plan. */
  #today: ApiEndpoint;
  /** Names in the masters' certificates before the first step. */
  readonly #certified: readonly string[];

  constructor(draft: PlanDraft) {
    this.#draft = draft;
    this.#today = draft.site.endpoint;
    this.#certified = apiServerSans(draft);
  }

  /**
   * Moves the clients while the old endpoint still works. First the new name is added to the
   * certificates, then the cluster's hosts switch, then all other clients.
   */
  move(): void {
    this.#handOverVips(() => true);
    const wantedEndpoint = buildSite(indexTopology(this.#draft.goal)).endpoint;
    if (!clientsMustMove(this.#today, wantedEndpoint)) return;
    this.#renewCertificates();
    planClientMigration(this.#draft, this.#today, wantedEndpoint);
  }

  /**
   * Hands a VIP over to its new endpoint before the old holders are removed, if the API then stays
   * available.
   */
  handOverVipsEarly(): void {
    this.#handOverVips((after) => this.#draft.wouldServeApi(after));
  }

  #handOverVips(isPossible: (after: Topology) => boolean): void {
    const draft = this.#draft;
    for (const next of draft.goal.endpoints) {
      const { now, goal } = draft;
      const old = endpointReplacedBy(now, goal, next);
      if (old === undefined || !hasAddress(next)) continue;
      const swapped = withAddedElements(withoutElements(now, goal, [old.id]), goal, [next.id]);
      const after = withTargetEndpoints(swapped, goal);
      if (!isPossible(after)) continue;
      this.#renewCertificates();
      handOverVip(draft, { old, next }, this.#today, after);
      this.#today = draft.site.endpoint;
    }
  }

  #renewCertificates(): void {
    const index = indexTopology(this.#draft.goal);
    const wanted = { index, site: buildSite(index) };
    const wantedEndpoint = wanted.site.endpoint;
    const sans = apiServerSans(wanted);
    // Even if the DNS name stays, the certificates need a new address, because some clients connect
    // by address.
    const isNewAddress = (address: string): boolean =>
      sans.includes(address) && ![...this.#certified, ...this.#today.addresses].includes(address);
    const keepsName = wantedEndpoint.host === this.#today.host;
    const host = keepsName ? wantedEndpoint.addresses.find(isNewAddress) : wantedEndpoint.host;
    // If the name stays, the renewal is skipped unless a new address replaces an old one. If the
    // name pointed to a master, no client used a VIP, and the restart would take the API down.
    const { endpoint } = this.#today;
    const hadAddress = endpoint !== undefined && hasAddress(endpoint);
    if (keepsName && (host === undefined || !hadAddress)) return;
    // Collects the old, current and target SANs. The step checks each master's certificate for all
    // of them, because no design shows for certain which it has.
    const names = new Set([this.#certified, apiServerSans(this.#draft), sans].flat());
    planApiCertRenewal(
      this.#draft,
      { ...wantedEndpoint, host },
      [...names],
      this.#certified.includes(host ?? ''),
    );
  }
}

function planClientMigration(
  draft: PlanDraft,
  today: ApiEndpoint,
  wantedEndpoint: ApiEndpoint,
): void {
  const old = nodeProxyOf(draft.now.endpoints);
  const proxy = nodeProxyOf(draft.goal.endpoints);
  const after = withTargetEndpoints(draft.now, draft.goal);
  const oldName = oldApiNameHostsEntry(draft, today, wantedEndpoint);
  installFiles(
    draft,
    message({ en: 'Point the cluster’s hosts to the new endpoint' }),
    designForConfigFiles(draft, after),
    after,
    { oldName },
  );
  if (proxy !== undefined && old === undefined) startNodeProxies(draft);
  moveClients(draft, today, wantedEndpoint, oldName);
  if (old !== undefined && proxy === undefined) stopNodeProxies(draft, old);
}

function clientsMustMove(today: ApiEndpoint, wantedEndpoint: ApiEndpoint): boolean {
  // With node-local proxies before and after, different master addresses need no move, because the
  // proxies' config files list them.
  const hasProxies = [today, wantedEndpoint].every(
    ({ endpoint }) => endpoint?.kind === 'node-proxy',
  );
  if (hasProxies && today.host === wantedEndpoint.host && today.port === wantedEndpoint.port)
    return false;
  const same =
    today.host === wantedEndpoint.host &&
    today.port === wantedEndpoint.port &&
    // No move is needed if the addresses stay, or if clients already connect to the new endpoint's
    // only address.
    [today.addresses, [today.host]].some((each) => sameValue(each, wantedEndpoint.addresses));
  return !same && today.host !== undefined && wantedEndpoint.host !== undefined;
}

/**
 * If the running design has no endpoint, adds one for its first load balancer or master, which
 * clients use now. Otherwise new hosts would join through the target's endpoint before it works.
 */
export function addImplicitEndpoint(draft: PlanDraft): void {
  const { now, goal, index, site } = draft;
  const [first] = [...index.loadBalancers, ...index.controlPlanes];
  const wantedEndpoint = buildSite(indexTopology(goal)).endpoint;
  if (
    now.endpoints.length > 0 ||
    first === undefined ||
    !clientsMustMove(site.endpoint, wantedEndpoint)
  )
    return;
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
function withTargetEndpoints(running: Topology, goal: Topology): Topology {
  const proxy = nodeProxyOf(goal.endpoints);
  const now = proxy === undefined ? running : withAddedElements(running, goal, [proxy.id]);
  const components = new Set(goal.components.map(({ id }) => id));
  const places = new Map(goal.endpoints.map(({ id }, at) => [id, at]));
  const rank = (id: string): number => places.get(id) ?? places.size;
  // Old endpoints without their own address are dropped now. DNS and direct endpoints have no
  // process that keeps running, and no node uses the old node-local proxies any longer.
  const isObsolete = (each: Endpoint): boolean => !places.has(each.id) && !hasAddress(each);
  const over = now.endpoints.filter(isObsolete);
  const nothingGoes =
    now.components.length === components.size &&
    now.components.every(({ id }) => components.has(id)) &&
    now.endpoints.every((endpoint) => places.has(endpoint.id) || isObsolete(endpoint));
  // Takes only `endpoint` from the target's cluster settings. `installFinalFiles` applies the
  // others later, with restarts.
  const cluster = { ...now.cluster, endpoint: goal.cluster.endpoint };
  if (nothingGoes)
    return { ...withRunningVersions(goal, now), cluster, etcdClusters: now.etcdClusters };
  const rest = withoutElements(
    now,
    goal,
    over.map(({ id }) => id),
  );
  // DNS and direct endpoints get only the target's links, because the new record applies even while
  // the old load balancers still run.
  const names = new Set(goal.endpoints.filter(isOnlyAName).map(({ id }) => id));
  const others = rest.links.filter(({ from }) => !names.has(from));
  return {
    ...withTargetLinks({ ...rest, links: others }, goal, ({ from }) => names.has(from)),
    cluster,
    // Takes DNS endpoints from the target, because their `healthChecks` decides whether nodes get
    // the new addresses in /etc/hosts.
    endpoints: rest.endpoints
      .map((each) =>
        each.kind === 'dns' && names.has(each.id) ? goal.endpoints[rank(each.id)]! : each,
      )
      .toSorted((a, b) => rank(a.id) - rank(b.id)),
  };
}
