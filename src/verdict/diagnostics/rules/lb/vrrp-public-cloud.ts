import { cloudThatBlocksVip, vipInPublicCloud } from '../../../conditions/vips.ts';
import { ruleOnVirtualIp } from '../../support/rule-on.ts';

export const rule = ruleOnVirtualIp({
  id: 'lb/vrrp-public-cloud',
  asksFront: ['keepalived', 'kubeVip', 'answered'],
  severity: 'error',
  title: 'VIP in a public cloud',
  says: {
    keepalived:
      '“{endpoint}” needs VRRP and gratuitous ARP, which the {cloud} network does not support.',
    kubeVip: '“{endpoint}” needs gratuitous ARP, which the {cloud} network does not support.',
    answered: '“{endpoint}” cannot move, because your provider lets no host take over an address.',
  },
  why: 'Cloud networks deliver packets by the provider’s own records. An address can move only through the provider, for example with its load balancer or a HAVIP.',
  remedy: 'Use the cloud’s own internal load balancer as the endpoint.',
  brief: ({ messageId }) => {
    if (messageId === 'answered') return { en: 'the provider lets no VIP move' };
    return messageId === 'keepalived'
      ? { en: 'keepalived cannot move a VIP in {cloud}' }
      : { en: 'kube-vip cannot move a VIP in {cloud}' };
  },
  references: [
    'Azure, Virtual Network FAQ, "Do virtual networks support multicast or broadcast?": https://learn.microsoft.com/azure/virtual-network/virtual-networks-faq',
    'Google Cloud, VPC networks, "Networks and subnets": https://cloud.google.com/vpc/docs/vpc',
    'Alibaba Cloud and Tencent Cloud, HAVIP (high-availability virtual IP)',
  ],
  needs: { cloud: cloudThatBlocksVip },
  wrong: vipInPublicCloud,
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
