import { endpointIsOneMaster } from '../../../conditions/api-endpoint.ts';
import { pointToSharedEndpointFix } from '../../support/api-endpoint.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...endpointIsOneMaster,
  severity: 'error',
  title: 'API endpoint is a single master',
  says: {
    node: 'The API endpoint {endpoint} points to host “{host}”. If that master fails, clients lose API access even if other masters are running.',
  },
  why: 'Every kubelet and kubeconfig uses the endpoint. If it points to one host, that host is a single point of failure, and replacing it means updating every kubeconfig.',
  remedy: 'Use a DNS name or VIP that points to all masters.',
  field: 'endpoint',
  references: [references.kubeadmHa],
  fix: pointToSharedEndpointFix,
});
