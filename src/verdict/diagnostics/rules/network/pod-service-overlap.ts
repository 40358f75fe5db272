import { cidrsOverlap } from '../../../../design/model/network/ip.ts';
import { replaceNetworkFix } from '../../support/overlaps.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'network/pod-service-overlap',
  severity: 'error',
  title: 'Pod and service networks overlap',
  says: {
    overlap:
      'Pod network {pods} and service network {services} overlap, so some pods may be unreachable.',
  },
  why: 'kube-proxy intercepts traffic to service addresses before it is routed, so a pod whose address is in the service network cannot be reached.',
  remedy:
    'Choose networks that do not overlap before you create the cluster. Changing them later means rebuilding the cluster.',
  field: 'podSubnets',
  references: [
    'Kubernetes, Cluster Networking: https://kubernetes.io/docs/concepts/cluster-administration/networking/',
    references.kubeadmCreate,
  ],
  wrong: ({ topology: { cluster } }) =>
    cluster.podSubnets.flatMap((pods) =>
      cluster.serviceSubnets
        .filter((services) => cidrsOverlap(pods, services))
        .map((services) => ({ data: { pods, services } })),
    ),
  fix: (index, _, { data }) => replaceNetworkFix(index, 'service', String(data['services'])),
});
