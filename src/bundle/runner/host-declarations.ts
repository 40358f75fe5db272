import type { Cluster } from '../../design/model/topology.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { command } from '../../format/shell.ts';
import { servedPorts } from '../install-script/host-mark.ts';

/**
 * Returns the lines that give hosts their facts from the design, one line for all hosts with the
 * same facts. `verify-hosts.sh` explains the facts.
 */
export function hostDeclarations(
  shellFunction: 'learn' | 'in_design',
  hosts: readonly SiteHost[],
  factsOf: (at: SiteHost) => readonly string[],
): string[] {
  return [...groupBy(hosts, (at) => factsOf(at).join(' '))].flatMap(([facts, alike]) =>
    facts === ''
      ? []
      : `${command(shellFunction, alike.map(({ name }) => name).join(','))} ${facts}`,
  );
}

/** The ports that must be free on a host before it is installed. */
export function portFacts(at: SiteHost, cluster: Cluster, hasProxy: boolean): string[] {
  return servedPorts(at, cluster.apiServerPort, hasProxy).map((port) => `port=${port}`);
}
