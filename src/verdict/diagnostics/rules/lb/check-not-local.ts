import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';
import { checkLoadBalancer } from '../../support/vrrp.ts';
import { findUnknownFact } from '../../../../design/model/provenance/unknown-facts.ts';

export const rule = ruleOnVip({
  id: 'lb/check-not-local',
  severity: 'error',
  title: 'VIP health check does not test the local host',
  says: {
    vip: 'The health check for “{endpoint}” tests the VIP itself. If the VIP holder fails, the check fails on every host, so no host can take over.',
    apiServer:
      'The health check for “{endpoint}” tests a kube-apiserver instead of the load balancer. As a result, a busy API server triggers a VIP failover, but a failed load balancer does not.',
  },
  why: 'The health check must show whether the local host can forward requests. Deciding which masters are healthy is the load balancer’s job.',
  remedy: 'Point the health check at the local load balancer (/alive on 127.0.0.1:8404).',
  weakPoint: 'setting',
  field: 'check',
  references: [
    references.keepalivedConf,
    'openshift/machine-config-operator, pull requests 1744, 2070 and 3339: https://github.com/openshift/machine-config-operator/pull/2070',
  ],
  wrong: ({ endpoint, settings: { check } }, { design }) => {
    if (check === 'vip') return { says: 'vip' };
    // Accept a check of the API server if the import only assumed the load balancers. Without them,
    // it is the right check.
    const isAssumed = endpoint.members.some((id) =>
      findUnknownFact(design.topology, 'invented', id),
    );
    return check === 'api-server' && !isAssumed && { says: 'apiServer' };
  },
  fix: checkLoadBalancer,
});
