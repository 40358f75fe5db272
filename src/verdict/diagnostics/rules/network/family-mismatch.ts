import { unusedClusterCidr } from '../../../../design/commands/parts/proposed-addresses.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { virtualIps } from '../../../../design/graph/virtual-ips.ts';
import { parseCidr } from '../../../../design/model/network/ip.ts';
import { ipFamilyMismatch, ipFamiliesOfAllMasters } from '../../../conditions/families.ts';
import type { RuleFix } from '../../rule.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';
import { unusedVipAddressFix } from '../../support/virtual-ips.ts';

export const rule = defineRule({
  ...ipFamilyMismatch,
  severity: 'error',
  title: 'IPv4 and IPv6 do not match',
  says: {
    networks:
      'Pod networks are {pods}, but service networks are {services}. Dual stack needs IPv4 and IPv6 in both.',
    twice: '{networks} are all {family}. Kubernetes accepts only one network per IP family.',
    virtualIp:
      '“{endpoint}” has the {family} address {address}, which cannot be used on {hosts} because there is no {family} address there.',
    endpoint:
      'The API endpoint {address} is {family}, but there is no {family} address on master host {hosts}.',
    nodes:
      'Services use {families}, but there is no matching address on {hosts}, so kube-apiserver has no address to advertise there.',
    masters:
      'Services use {families}, but none of the masters has a matching address, so kube-apiserver will not start.',
    installer:
      'Pods use {family}, but there is no {family} address on {hosts}, so {installer} will not start there.',
  },
  why: 'A host can use an address only if it is configured for that IP family. Kubernetes also rejects a service network in an IP family that the pods or API servers do not use.',
  remedy:
    'Use one IP family throughout, or configure both IPv4 and IPv6 on the networks, masters and endpoints.',
  remedies: { twice: 'In “Pod CIDR” or “Service CIDR”, keep only one network per IP family.' },
  brief: ({ messageId }) => {
    if (messageId === 'twice') return { en: '{networks} are all {family}' };
    return messageId === 'installer'
      ? { en: '{installer} needs an {family} address on every node' }
      : undefined;
  },
  references: [references.dualStack],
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
