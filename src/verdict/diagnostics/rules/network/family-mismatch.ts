import { familyMismatch } from '../../../conditions/families.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'network/family-mismatch',
  severity: 'error',
  title: 'IPv4 and IPv6 do not match',
  says: {
    networks:
      'Pod networks are {pods}, but service networks are {services}. Dual stack needs IPv4 and IPv6 in both.',
    twice:
      '{networks} are all {family}. kubeadm accepts one network, or one for IPv4 and one for IPv6.',
    virtualIp:
      '{address} of “{endpoint}” is {family}, but there is no {family} address on {hosts}.',
    endpoint:
      'The API endpoint {address} is {family}, but there is no {family} address on master host {hosts}.',
    nodes:
      'Services are {families}, but there is no such address on {hosts}. kube-apiserver cannot advertise itself there.',
  },
  why: 'An address works only on hosts with the same IP family. Kubernetes also rejects service networks in a family that pods or API servers do not have.',
  remedy: 'Use one family throughout, or give networks, masters and endpoints both.',
  apiWorks: {
    networks: 'kube-apiserver uses only the first service network.',
    endpoint: 'Load balancers accept one family and forward to the other.',
  },
  references: [references.dualStack],
  wrong: familyMismatch,
  fix: null,
});
