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
    one: 'The API has no DNS name or shared address. Certificates and kubeconfigs will use the master’s own address, so you cannot add masters later.',
    several:
      'The API has no DNS name or shared address. kubeadm needs one to join {masters} masters into a single control plane.',
  },
  why: 'kubeadm writes controlPlaneEndpoint into certificates, kubeconfigs and ConfigMaps. Setting it later means regenerating all of them.',
  remedy:
    'Give the VIP or load balancer an address, or enter a DNS name that points to it. Do this even if you have only one master.',
  references: [references.kubeadmCreate, references.kubeadmHa],
  wrong: (_, { design }) =>
    isPlainKubeadm(design.topology.cluster) && missingEndpointProblem(design),
  fix: null,
});
