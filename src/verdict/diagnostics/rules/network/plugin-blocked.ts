import { firstFirewallCrossing, declaredFirewalls } from '../../../../design/graph/flows.ts';
import { allowsPort } from '../../../../design/model/network/firewall-entry.ts';
import {
  hostsRunningCni,
  pluginForFirewalls,
  pluginTargetsOf,
} from '../../../../design/site/plugin-traffic.ts';
import { allowInFirewallFix } from '../../support/firewalls.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/**
 * Reports firewalls that block the network plugin's ports. It is separate from
 * network/port-blocked, so that waiving this warning hides no error.
 */
export const rule = ruleOnDesign({
  id: 'network/plugin-blocked',
  severity: 'warning',
  title: 'Firewall blocks the pod network',
  says: {
    blocked:
      'The firewall for “{domain}” blocks {ports}, which {plugin} needs between {from} and {to}.',
  },
  why: 'The API works without the network plugin’s ports, but pods on opposite sides of the firewall may be unable to reach each other or cluster DNS.',
  remedy:
    'Allow the port between all nodes, and add it to the firewall’s allowed ports in the design.',
  references: ['RKE2, “Requirements”'],
  wrong: (index, { design }) => {
    const plugin = pluginForFirewalls(design.topology);
    if (plugin === undefined) return false;
    const nodes = hostsRunningCni(index);
    return declaredFirewalls(index).flatMap((firewall) => {
      const blocked = pluginTargetsOf(index).flatMap(({ protocol, port, to }) => {
        const crossing = firstFirewallCrossing({ from: nodes, to }, firewall);
        if (crossing === undefined || allowsPort(firewall.allow, protocol, port)) return [];
        return { ...crossing, entry: `${protocol}/${port}` };
      });
      if (blocked[0] === undefined) return [];
      const ports = blocked.map(({ entry }) => entry);
      const { domain } = firewall;
      const { from, to } = blocked[0];
      return {
        data: { domain: domain.name, ports, plugin: plugin.name, from: from.name, to: to.name },
        on: [domain, from, to] as const,
      };
    });
  },
  fix: (index, _, { targets: [target], data }) =>
    allowInFirewallFix(index, target.id, [data['ports']].flat().map(String)),
});
