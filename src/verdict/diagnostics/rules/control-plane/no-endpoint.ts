import { withoutEndpoint } from '../../../conditions/missing.ts';
import { drawnEndpointFix } from '../../support/api-endpoint.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

export const rule = ruleOnDesign({
  id: 'control-plane/no-endpoint',
  severity: 'error',
  title: 'No API endpoint',
  says: {
    one: 'The API endpoint is empty. Certificates and kubeconfigs then contain the master’s own address, and no other master can join later.',
    several:
      'The API endpoint is empty. kubeadm needs one to join the {masters} masters to one control plane.',
  },
  why: 'kubeadm writes controlPlaneEndpoint into certificates, kubeconfigs and ConfigMaps. Setting it later means recreating all of them.',
  remedy:
    'Enter a DNS name that points to the VIP or cloud load balancer, even with a single master.',
  references: [references.kubeadmCreate, references.kubeadmHa],
  wrong: withoutEndpoint,
  fix: drawnEndpointFix,
});
