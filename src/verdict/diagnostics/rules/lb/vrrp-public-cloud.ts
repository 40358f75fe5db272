import { cloudThatBlocksVip, vipInPublicCloud } from '../../../conditions/vips.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...vipInPublicCloud,
  asksFront: ['keepalived', 'kubeVip', 'answered'],
  severity: 'error',
  title: 'VIP in a public cloud',
  says: {
    keepalived:
      '“{endpoint}” needs VRRP and gratuitous ARP, which the {cloud} network does not support.',
    kubeVip: '“{endpoint}” needs gratuitous ARP, which the {cloud} network does not support.',
    answered:
      '“{endpoint}” cannot fail over, because your provider does not allow a host to take over an address.',
  },
  why: 'Cloud networks deliver packets based on the provider’s own address records. An address can fail over only through a provider service, such as its load balancer or a high-availability VIP (HAVIP).',
  remedy: 'Use the cloud’s own internal load balancer as the endpoint.',
  brief: ({ messageId }) => {
    if (messageId === 'answered') return { en: 'the provider does not allow VIP failover' };
    return messageId === 'keepalived'
      ? { en: 'a keepalived VIP cannot fail over in {cloud}' }
      : { en: 'a kube-vip VIP cannot fail over in {cloud}' };
  },
  references: [
    'Azure, Virtual Network FAQ, "Do virtual networks support multicast or broadcast?": https://learn.microsoft.com/azure/virtual-network/virtual-networks-faq',
    'Google Cloud, VPC networks, "Networks and subnets": https://cloud.google.com/vpc/docs/vpc',
    'Alibaba Cloud and Tencent Cloud, HAVIP (high-availability virtual IP)',
  ],
  needs: { cloud: cloudThatBlocksVip },
  fix: (endpoint, { cloud: provider }) => ({
    suggestion: 'Replace it with the cloud’s load balancer',
    edit: (draft) => {
      draft.run({ type: 'remove', ids: [endpoint.id] });
      const cloud = draft.create({ type: 'add-endpoint', kind: 'cloud-lb', provider });
      // A new cloud load balancer forwards to the masters by default. Here it replaces the VIP, so it
      // must forward to the load balancers that held the VIP.
      if (endpoint.kind === 'vip' && endpoint.members.length > 0) {
        const direct = draft.index.linksFrom.get(cloud) ?? [];
        if (direct.length > 0) draft.run({ type: 'remove', ids: direct.map(({ id }) => id) });
        for (const member of endpoint.members) {
          draft.run({ type: 'connect', from: cloud, to: member });
        }
      }
    },
  }),
});
