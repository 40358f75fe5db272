import { lacksSiteFailover } from '../../../conditions/external-balancers.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...lacksSiteFailover,
  severity: 'warning',
  asksFront: ['stays'],
  title: 'Load balancer address bound to one site',
  says: {
    stays:
      'The address of “{endpoint}” cannot fail over from {site} to another site, so clients can never reach the devices in other sites.',
    address:
      '“{endpoint}” fails over via DNS, but has the fixed address {address}. Clients that use this address can reach only {site}.',
    unknown:
      'The design does not specify how the address of “{endpoint}” fails over between sites. If it is tied to {site}, clients lose API access when that site is lost.',
  },
  why: 'Routers send the traffic for an address to a single site. A load balancer device in another site can take over only through a stretched subnet, a route change or a DNS update.',
  remedy:
    'Ask the network team to set up failover between the sites, then set “Failover between sites” on the load balancer. If that is not possible, use a DNS name.',
  remedies: { address: 'Enter the load balancer’s DNS name as its address.' },
  references: [references.kubeadmHa],
  fix: null,
});
