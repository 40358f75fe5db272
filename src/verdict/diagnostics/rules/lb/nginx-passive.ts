import { controlPlaneBackendsOf } from '../../../../design/graph/topology-index.ts';
import { answersReadyz } from '../../../../design/model/control-plane/installer.ts';
import { ruleOnLoadBalancer } from '../../support/rule-on.ts';

/**
 * Reports NGINX only if it is set to check `/readyz`. A user who selects a TCP check expects no
 * more than NGINX does.
 */
export const rule = ruleOnLoadBalancer({
  id: 'lb/nginx-passive',
  severity: 'warning',
  title: 'NGINX cannot check /readyz',
  says: {
    passive:
      '“{loadBalancer}” is set to check /readyz, but open-source NGINX has no active health checks. A master that returns errors keeps getting requests.',
    closed:
      '“{loadBalancer}” is set to check /readyz, but open-source NGINX has no active health checks. Another load balancer may not be able to check it either, because /readyz may require credentials.',
  },
  why: 'NGINX detects only failed connections. A kube-apiserver that cannot reach etcd still accepts connections, but returns an error for every request.',
  remedy:
    'Switch to HAProxy, which can check /readyz. Alternatively, if every master uses all members of an external etcd cluster, a TCP check is enough.',
  remedies: {
    closed:
      'Use a TCP check. Switching to HAProxy may not help: if /readyz requires credentials, HAProxy’s check would mark every master as down.',
  },
  explains: { losses: ['partial'], ifRunning: true },
  field: 'software',
  references: [
    'Measured: NGINX 1.22 does not know health_check; a kube-apiserver that answered /readyz with 500 kept a third of the requests',
  ],
  wrong: ({ id, software, healthCheck }, { index }) =>
    software === 'nginx' &&
    healthCheck === 'readyz' &&
    controlPlaneBackendsOf(index, id).length > 1 && {
      says: answersReadyz(index.topology.cluster) === true ? 'passive' : 'closed',
    },
  fix: (_, { index }) =>
    answersReadyz(index.topology.cluster) === true
      ? { suggestion: 'Use HAProxy', patch: { software: 'haproxy' } }
      : { safe: 'Use a TCP check', patch: { healthCheck: 'tcp' } },
});
