import { isPlainKubeadm } from '../../../../design/model/control-plane/installer.ts';
import { missingEndpointProblem } from '../../../conditions/missing.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'control-plane/no-endpoint',
  severity: 'error',
  gap: ['one', 'several'],
  reportsMissingPart: true,
  title: 'No API endpoint',
  says: {
    one: 'The API has no name or shared address. Certificates and kubeconfigs then contain the master’s own address, and no other master can join later.',
    several:
      'The API has no name or shared address. kubeadm needs one to join the {masters} masters to one control plane.',
  },
  why: 'kubeadm writes controlPlaneEndpoint into certificates, kubeconfigs and ConfigMaps. Setting it later means recreating all of them.',
  remedy:
    'Give the VIP or load balancer an address, or enter a DNS name that points to it, even with a single master.',
  references: [references.kubeadmCreate, references.kubeadmHa],
  wrong: (_, { design }) =>
    isPlainKubeadm(design.topology.cluster) && missingEndpointProblem(design),
  fix: null,
});
