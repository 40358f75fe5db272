import { isUnknown } from '../../../../design/model/provenance/unknown-facts.ts';
import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';
import { checkLoadBalancer } from '../../support/vrrp.ts';

export const rule = ruleOnVip({
  id: 'lb/check-missing',
  severity: 'error',
  title: 'VIP without a health check',
  says: {
    missing:
      'keepalived has no working health check for “{endpoint}”. If the load balancer on the VIP holder fails, the VIP stays there and every connection is refused.',
    direct:
      'keepalived has no working health check for “{endpoint}”. If kube-apiserver on the VIP holder fails, the VIP stays there and every connection is refused.',
  },
  why: 'VRRP detects when a host or keepalived fails, but not when HAProxy or NGINX does. Without a health check, a failed load balancer keeps the VIP.',
  remedy:
    'Configure keepalived to check the local load balancer. If the host has no load balancer, check the local kube-apiserver instead.',
  weakPoint: 'setting',
  field: 'check',
  references: [references.kubeadmConsiderations, references.keepalivedConf],
  // A VIP with one member is reported too if the load balancers are unknown. The import probably
  // missed the second host.
  wrong: ({ settings, members }, { index }) =>
    settings.check === 'none' &&
    (members.length > 1 || isUnknown(index.topology, 'load-balancers')) && {
      says: members.every(({ software }) => software === 'none') ? 'direct' : 'missing',
    },
  fix: (_vip, _context, { messageId }) =>
    messageId === 'direct'
      ? { safe: 'Check the local API server', patch: { check: 'backends' } }
      : checkLoadBalancer,
});
