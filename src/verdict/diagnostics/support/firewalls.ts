import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { RuleFix } from '../rule.ts';

/** Returns a fix that allows `entries`, such as `tcp/6443`, in the firewall of `domain`. */
export function allowInFirewallFix(
  { topology }: TopologyIndex,
  domain: string,
  entries: readonly string[],
): RuleFix | undefined {
  const { firewalls } = topology.network;
  const at = firewalls.findIndex(({ failureDomain }) => failureDomain === domain);
  const firewall = firewalls[at];
  if (firewall === undefined) return undefined;
  const changed = firewalls.with(at, { ...firewall, allow: [...firewall.allow, ...entries] });
  return {
    suggestion: 'Allow {entries} in that firewall',
    data: { entries },
    network: { firewalls: changed },
  };
}

/** The fix that makes the hosts load the firewall rules of the bundle again. */
export const filterFix: RuleFix = {
  suggestion: 'Install the bundle’s firewall rules on the hosts',
  network: { hostFirewall: true },
};
