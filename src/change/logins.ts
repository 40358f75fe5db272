import type { SiteHost } from '../design/site/site-host.ts';
import type { Site } from '../design/site/site.ts';

/**
 * A name in the commands of a plan means the host that has it in the target design. A host that gives
 * up its name to one with another address is called by its address.
 */
export function withLogins(site: Site, target: readonly SiteHost[]): Site {
  const owners = new Map(target.map((at) => [at.name, at]));
  const givesUpName = (at: SiteHost): boolean => {
    const { host, address } = owners.get(at.name) ?? at;
    return host.id !== at.host.id && address !== at.address;
  };
  const replaced = new Map(
    site.hosts.flatMap((at): [SiteHost, SiteHost][] =>
      at.address !== undefined && givesUpName(at) ? [[at, { ...at, login: at.address }]] : [],
    ),
  );
  if (replaced.size === 0) return site;
  const named = (at: SiteHost): SiteHost => replaced.get(at) ?? at;
  return {
    ...site,
    hosts: site.hosts.map(named),
    hostById: new Map(Array.from(site.hostById, ([id, at]) => [id, named(at)])),
    controlPlanes: site.controlPlanes.map(named),
    loadBalancers: site.loadBalancers.map(named),
    workers: site.workers.map(named),
    externalClusters: site.externalClusters.map(({ cluster, members }) => ({
      cluster,
      members: members.map((member) => ({ ...member, at: named(member.at) })),
    })),
  };
}
