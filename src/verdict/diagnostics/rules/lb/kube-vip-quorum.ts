import { nonEtcdDatastoreMessage } from '../../../../design/graph/sketch.ts';
import { installerOf } from '../../../../design/model/control-plane/installer.ts';
import { ruleOnEndpoint } from '../../support/rule-on.ts';

export const rule = ruleOnEndpoint({
  id: 'lb/kube-vip-quorum',
  severity: 'info',
  title: 'The VIP needs etcd quorum',
  says: {
    lease:
      '“{endpoint}” depends on a lease in the Kubernetes API. Without etcd quorum, no master holds the VIP, and even stale reads fail.',
    election:
      '{installer} uses etcd to elect the master that holds “{endpoint}”. Without etcd quorum, no master holds the VIP, and even stale reads fail.',
  },
  why: 'kube-vip elects the VIP holder through a Kubernetes Lease, and Talos does so through etcd. With keepalived, the hosts elect the holder among themselves, so the VIP stays up when etcd is down.',
  remedy:
    'This is expected. In case etcd loses quorum, make sure that you can reach one master directly, using its own address and an admin kubeconfig.',
  folds: 'expected',
  references: [
    'kube-vip issue 1176 (no quorum, no address: expected behaviour): https://github.com/kube-vip/kube-vip/issues/1176',
    'siderolabs/talos, controllers/network/operator/vip.go',
  ],
  wrong: (endpoint, { index }) => {
    const { name: installer, vip } = installerOf(index.topology.cluster);
    if (endpoint.kind !== 'kube-vip' || endpoint.members.length < 2) return false;
    if (nonEtcdDatastoreMessage(index) !== undefined) return false;
    return vip === 'etcd' ? { says: 'election', data: { installer } } : vip === undefined;
  },
  fix: null,
});
