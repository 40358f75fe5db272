import { terminatesTls } from '../../../conditions/load-balancers.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...terminatesTls,
  severity: 'error',
  title: 'Load balancer terminates TLS',
  says: {
    http: '“{loadBalancer}” is in HTTP mode. Client certificates do not reach kube-apiserver, so kubelets, controllers and administrators cannot authenticate.',
  },
  why: 'Kubernetes identifies its clients by their certificates, which only the server that terminates TLS can see. haproxy -c accepts HTTP mode without a warning.',
  remedy: 'Use TCP mode.',
  field: 'mode',
  references: [references.kubeadmConsiderations, 'Measured: haproxy -c (2.6) accepts “mode http”'],
  fix: { safe: 'Use TCP mode', patch: { mode: 'tcp' } },
});
