import { commands, say } from '../../bundle/shell/step.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { LoadBalancer, Topology, VipEndpoint } from '../../design/model/topology.ts';
import { vrrpSettings } from '../../design/model/vrrp-settings.ts';
import { onHost, vrrpPasswordFile } from '../../bundle/shell/remote.ts';
import { buildSite, type SiteHost } from '../../design/site/site.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../draft.ts';
import { withArrivals } from '../evolve.ts';
import { forgetKeyItems } from './forget-key.ts';
import { installLine } from './install-files.ts';

/** Adds a load balancer. The files of the existing ones already contain it. */
export function planAddLoadBalancer(
  draft: PlanDraft,
  balancer: LoadBalancer,
  files: Topology,
): void {
  const after = withArrivals(draft.now, draft.goal, [balancer.id]);
  const index = indexTopology(after);
  const at = buildSite(index).hostById.get(balancer.host);
  if (at === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const vips = index.vipsOf.get(balancer.id) ?? [];
  const hasVip = vips.length > 0;
  const hasPartner = vips.some(({ members }) => members.length > 1);
  draft.add({
    kind: 'add-load-balancer',
    title: balancerTitle({ en: 'Add' }, balancer, at),
    hosts: [balancer.host],
    after,
    run: [
      ...forgetKeyItems(draft, at),
      ...passwordFor(draft, at, vips),
      commands(installLine(at, draft.folderOf(files))),
    ],
    check: [
      hasPartner
        ? say({
            en: 'The load balancer responds, and only one host shows the VIP. Then test a failover: stop the load balancer that holds the VIP, and the VIP must move here.',
          })
        : hasVip
          ? say({ en: 'The load balancer responds and shows the VIP.' })
          : say({ en: 'The load balancer responds.' }),
      commands(onHost(at, 'curl -fsS http://127.0.0.1:8404/alive && ip -br address')),
    ],
    undo: [commands(onHost(at, stopBalancer(balancer, hasVip)))],
  });
}

/**
 * Returns the steps that copy the VRRP password. With a different password, keepalived ignores the
 * advertisements of the others and takes the VIP as well.
 */
function passwordFor(draft: PlanDraft, at: SiteHost, vips: readonly VipEndpoint[]): PlanItem[] {
  const secret = vips.find((vip) => {
    const { authentication, vrrpVersion } = vrrpSettings(vip);
    return authentication && vrrpVersion === 2;
  });
  if (secret === undefined) return [];
  const partner = draft.site.loadBalancers.find(
    ({ host, loadBalancer }) =>
      !draft.isDead(host.id) && secret.members.includes(loadBalancer?.id ?? ''),
  );
  const write = `umask 077; mkdir -p /etc/keepalived; cat >${vrrpPasswordFile}`;
  return partner === undefined
    ? [
        say(
          {
            en: 'First save a VRRP password of 1 to 8 letters or digits in `{file}` there, readable only by root.',
          },
          { file: vrrpPasswordFile },
        ),
      ]
    : [
        say({ en: 'It needs the same VRRP password as the others:' }),
        commands(`${onHost(partner, `cat ${vrrpPasswordFile}`)} | ${onHost(at, write)}`),
      ];
}

/** keepalived first, so that the VIP leaves in order. */
export function stopBalancer({ software }: LoadBalancer, hasVip: boolean): string {
  return hasVip
    ? `systemctl disable --now keepalived; systemctl disable --now ${software}`
    : `systemctl disable --now ${software}`;
}

const texts = {
  own: { en: '{verb} load balancer {name}' },
  on: { en: '{verb} load balancer {name} on {host}' },
} satisfies Record<string, Localized>;

/** `Add load balancer lb-1`, and if its host has another name, also the name of the host. */
export function balancerTitle(verb: Localized, { name }: LoadBalancer, at: SiteHost): Message {
  return name === at.name
    ? message(texts.own, { verb, name })
    : message(texts.on, { verb, name, host: at.name });
}
