import { installerOf, type FurtherPort } from '../../design/model/installer.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import type { ExportContext } from '../exporter.ts';

/**
 * The ports that a load balancer forwards besides that of the API. On a master, the installer's own
 * program has each of them, and responds at the VIP itself.
 */
export function furtherPortsOn({ index }: ExportContext, at: SiteHost): readonly FurtherPort[] {
  if (at.controlPlane !== undefined) return [];
  const { ports } = installerOf(index.topology.cluster);
  return ports.filter(({ port }) => port !== at.loadBalancer?.port);
}
