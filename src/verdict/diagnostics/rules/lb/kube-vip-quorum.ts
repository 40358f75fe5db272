import { installerOf } from '../../../../design/model/installer.ts';
import { ruleOnEndpoint } from '../../support/rule-on.ts';

export const rule = ruleOnEndpoint({
  id: 'lb/kube-vip-quorum',
  severity: 'info',
  title: 'kube-vip needs etcd quorum',
  says: {
    lease:
      '“{endpoint}” depends on a lease in the Kubernetes API. Without etcd quorum, no master holds the VIP, and even stale reads fail.',
  },
  why: 'kube-vip elects the VIP holder through a Kubernetes Lease. keepalived elects it between the hosts, and keeps the VIP when etcd is down.',
  remedy:
    'This is expected. Keep direct access to one master (its own address and an admin kubeconfig), in case quorum is lost.',
  references: [
    'kube-vip issue 1176 (no quorum, no address: expected behaviour): https://github.com/kube-vip/kube-vip/issues/1176',
  ],
  wrong: (endpoint, { index }) =>
    endpoint.kind === 'kube-vip' &&
    endpoint.members.length > 1 &&
    installerOf(index.topology.cluster).vip === undefined,
  fix: null,
});
