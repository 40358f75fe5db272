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
  why: 'Kubernetes identifies its clients by their certificates. In HTTP mode, the load balancer terminates TLS, so kube-apiserver never sees them. haproxy -c does not warn about this.',
  remedy: 'Use TCP mode.',
  field: 'mode',
  references: [references.kubeadmConsiderations, 'Measured: haproxy -c (2.6) accepts “mode http”'],
  fix: { safe: 'Use TCP mode', patch: { mode: 'tcp' } },
});
