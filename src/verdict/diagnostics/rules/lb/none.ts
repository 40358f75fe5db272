import {
  hasOnlyInstallersProxy,
  proxyBehindDirect,
} from '../../../../design/graph/endpoint-target.ts';
import { impliedProxyOf } from '../../../../design/graph/installer-proxy.ts';
import { ensureLoadBalancing } from '../../../../design/commands/layers/front.ts';
import { hasLoadBalancing } from '../../../../design/graph/load-balancing.ts';
import { installerOf } from '../../../../design/model/control-plane/installer.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { clusterSettings } from '../../../conditions/condition.ts';
import { controlPlaneBackendsOf } from '../../../../design/graph/topology-index.ts';

/**
 * Not reported if a DNS name points to several masters, because clients can then fail over.
 * lb/dns-only covers that case. Only a note if the installer's proxy is certain to run, as
 * lb/outside-clients is for a `direct` endpoint.
 */
export const rule = ruleOnDesign({
  id: 'lb/none',
  asksFront: ['none', 'builtIn'],
  severity: 'error',
  reportsMissingPart: true,
  title: 'No load balancer',
  says: {
    none: 'The {masters} masters have no load balancer, so each client depends on a single master.',
    builtIn:
      'The {masters} masters have no load balancer. Existing nodes use the proxy built into {installer}, but new nodes and kubectl depend on a single master.',
  },
  why: 'kubelets and kubectl use a single address. Extra masters help only if something behind that address routes requests to a healthy master.',
  remedy:
    'Use two load balancers with a VIP or DNS name, kube-vip, or an externally managed load balancer.',
  explains: { losses: ['no-control-plane'] },
  weakPoint: 'setting',
  restatesLoss: true,
  references: [references.kubeadmHa, references.kubeadmConsiderations],
  wrong: (index) => {
    const masters = index.controlPlanes;
    const { name: installer } = installerOf(index.topology.cluster);
    const hasName = index.topology.endpoints.some(
      ({ kind, id }) => kind === 'dns' && controlPlaneBackendsOf(index, id).length > 1,
    );
    const isNote = hasOnlyInstallersProxy(index);
    return (
      masters.length > 1 &&
      !hasName &&
      (isNote || proxyBehindDirect(index) === undefined) &&
      !hasLoadBalancing(index) && {
        ...(impliedProxyOf(index)
          ? { says: 'builtIn', data: { masters: masters.length, installer } }
          : { data: { masters: masters.length } }),
        severity: isNote ? 'info' : undefined,
        on: [clusterSettings, ...masters],
      }
    );
  },
  fix: {
    suggestion: 'Add load balancers in front of the masters',
    edit: ensureLoadBalancing,
  },
});
