import { importedFaults } from '../../../conditions/imported-faults.ts';
import { faultTexts } from '../../../../design/model/provenance/faults.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';
import { endpointTargetOf } from '../../../../design/graph/endpoint-target.ts';
import { canonicalIp } from '../../../../design/model/network/ip.ts';

export const rule = defineRule({
  ...importedFaults,
  severity: 'error',
  title: 'Problems in imported files',
  says: faultTexts,
  why: 'This problem was found in the files imported from the existing cluster. The exported files do not have it, but it remains on the hosts until you fix it there.',
  remedy:
    'Fix the cause on the hosts. Then mark the problem as corrected, or import the files again.',
  explains: { losses: ['partial'], says: 'masters-unchecked' },
  holdsIf: ({ messageId, targets: [{ id }] }, index) => {
    const { endpoint } = index.topology.cluster;
    const usesName = Boolean(endpoint) && canonicalIp(endpoint) === undefined;
    return messageId === 'not-in-certificate' && !usesName && endpointTargetOf(index)?.id === id
      ? { en: 'you add the VIP {about} to the API certificate' }
      : undefined;
  },
  references: [
    references.keepalivedConf,
    'HAProxy, Configuration Manual, "check" and "check-ssl"',
    'Measured: keepalived 2.2.7, two hosts with different passwords, and with a notify_backup that stops HAProxy',
    'Measured: HAProxy 2.6.12 and kube-apiserver 1.34, with “ssl” on a server and with HTTP/1.1 without Host',
    'kubernetes issues 76928 and 49682: kube-apiserver and the PROXY protocol',
    'LVS-HOWTO, "LVS-NAT": replies must return through the director',
    'kube-keepalived-vip issue 90: a DaemonSet holds the VIP of the API',
    'kube-vip issue 1654: the lease is requested through the VIP',
    'k0s documentation, "Control plane load balancing"',
    'kube-vip issues 454 and 745, kubekey issue 1702: IPVS of kube-vip and kube-proxy',
  ],
  fix: ({ faults }, _, { messageId }) => {
    const others = faults.filter(({ kind }) => kind !== messageId);
    return {
      suggestion: 'Mark as corrected on the hosts',
      patch: { faults: others.length > 0 ? others : undefined },
    };
  },
});
