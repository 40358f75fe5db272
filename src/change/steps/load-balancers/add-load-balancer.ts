import { installBalancerSteps, vipsWithHolders } from '../../../bundle/procedures/balancers.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { message, type Localized, type Message } from '../../../design/model/message.ts';
import type { LoadBalancer, Topology, VipEndpoint } from '../../../design/model/topology.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withAddedElements } from '../../designs/intermediate-design.ts';
import { withHostSetup } from '../files/install-files.ts';

/**
 * Plans the step that adds a load balancer. An earlier step has added it to the configs of its
 * peers.
 */
export function planAddLoadBalancer(
  draft: PlanDraft,
  balancer: LoadBalancer,
  files: Topology,
): void {
  const after = withAddedElements(draft.now, draft.goal, [balancer.id]);
  const index = indexTopology(after);
  const site = draft.siteOf(after);
  const at = site.hostById.get(balancer.host);
  if (at === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const vips = index.vipsOf.get(balancer.id) ?? [];
  const { run, check } = installBalancerSteps({
    at,
    balancer,
    vips,
    held: vipsWithHolders(index, site).filter(({ holders }) => holders.includes(at)),
    partner: runningVrrpPeer(draft, vips),
    folder: draft.folderOf(files),
  });
  draft.add({
    kind: 'add-load-balancer',
    title: balancerStepTitle({ en: 'Add' }, balancer, at),
    hosts: [balancer.host],
    after,
    ...withHostSetup(draft, at, files, run),
    check,
  });
}

/** Returns a working load balancer that already has one of the VIPs. */
export function runningVrrpPeer(
  draft: PlanDraft,
  vips: readonly VipEndpoint[],
): SiteHost | undefined {
  const members = new Set(vips.flatMap((vip) => vip.members));
  return draft.site.loadBalancers.find(
    ({ host, loadBalancer }) => !draft.isDead(host.id) && members.has(loadBalancer?.id ?? ''),
  );
}

const texts = {
  namedAsHost: { en: '{verb} load balancer {name}' },
  onHost: { en: '{verb} load balancer {name} on {host}' },
} satisfies Record<string, Localized>;

/**
 * Returns a title such as “Add load balancer lb-1”, with “on HOST” if the host has another name.
 */
export function balancerStepTitle(verb: Localized, { name }: LoadBalancer, at: SiteHost): Message {
  return name === at.name
    ? message(texts.namedAsHost, { verb, name })
    : message(texts.onHost, { verb, name, host: at.name });
}
