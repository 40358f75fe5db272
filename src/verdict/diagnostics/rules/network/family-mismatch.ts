import { unusedClusterCidr } from '../../../../design/commands/parts/proposed-addresses.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { virtualIps } from '../../../../design/graph/virtual-ips.ts';
import { parseCidr } from '../../../../design/model/network/ip.ts';
import { ipFamilyMismatch, ipFamiliesOfAllMasters } from '../../../conditions/families.ts';
import type { RuleFix } from '../../rule.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { unusedVipAddressFix } from '../../support/virtual-ips.ts';

export const rule = ruleOnDesign({
  id: 'network/family-mismatch',
  severity: 'error',
  title: 'IPv4 and IPv6 do not match',
  says: {
    networks:
      'Pod networks are {pods}, but service networks are {services}. Dual stack needs IPv4 and IPv6 in both.',
    twice:
      '{networks} are all {family}. Kubernetes accepts one network, or one for IPv4 and one for IPv6.',
    virtualIp:
      '{address} of “{endpoint}” is {family}, but there is no {family} address on {hosts}.',
    endpoint:
      'The API endpoint {address} is {family}, but there is no {family} address on master host {hosts}.',
    nodes:
      'Services are {families}, but there is no such address on {hosts}. kube-apiserver cannot advertise itself there.',
    masters:
      'Services are {families}, but no master has such an address, so kube-apiserver does not start.',
    installer:
      'Pods use {family}, but there is no such address on {hosts}. {installer} does not start there.',
  },
  why: 'An address works only on hosts with the same IP family. Kubernetes also rejects service networks in a family that pods or API servers do not have.',
  remedy: 'Use one family throughout, or give networks, masters and endpoints both.',
  remedies: { twice: 'Remove all but one of these networks from “Pod CIDR” or “Service CIDR”.' },
  brief: ({ messageId }) => {
    if (messageId === 'twice') return { en: '{networks} are all {family}' };
    return messageId === 'installer'
      ? { en: '{installer} needs an {family} address on every node' }
      : undefined;
  },
  references: [references.dualStack],
  wrong: ipFamilyMismatch,
  fix: (index, context, { messageId, targets: [target] }) => {
    if (messageId === 'networks' || messageId === 'masters') return matchMasterFamiliesFix(index);
    const vip = virtualIps(index).find(({ id }) => id === target.id);
    return vip && unusedVipAddressFix(vip, context);
  },
});

/**
 * Returns a fix that gives pods and services one network for each IP family of the masters. It
 * keeps networks that already match.
 */
function matchMasterFamiliesFix(index: TopologyIndex): RuleFix | undefined {
  const families = ipFamiliesOfAllMasters(index);
  const onePerFamily = (purpose: 'pod' | 'service', now: readonly string[]): string[] =>
    families.flatMap(
      (family) =>
        now.find((cidr) => parseCidr(cidr)?.family === family) ??
        unusedClusterCidr(index, purpose, family) ??
        [],
    );
  const { cluster } = index.topology;
  const podSubnets = onePerFamily('pod', cluster.podSubnets);
  const serviceSubnets = onePerFamily('service', cluster.serviceSubnets);
  if (families.length === 0 || podSubnets.length + serviceSubnets.length < 2 * families.length)
    return undefined;
  return {
    suggestion: 'Use {families} for pods and services',
    data: { families: families.join(' + ') },
    cluster: { podSubnets, serviceSubnets },
  };
}
