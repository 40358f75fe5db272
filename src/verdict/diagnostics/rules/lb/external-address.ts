import { lacksSiteFailover } from '../../../conditions/external-balancers.ts';
import { references } from '../../support/references.ts';
import { ruleOnExternalBalancer } from '../../support/rule-on.ts';

export const rule = ruleOnExternalBalancer({
  id: 'lb/external-address',
  severity: 'warning',
  asksFront: ['stays'],
  title: 'Load balancer address bound to one site',
  says: {
    stays:
      'The address of “{endpoint}” cannot leave {site}. Clients never reach its devices in other sites.',
    address:
      '“{endpoint}” fails over by DNS, but has the fixed address {address}. Clients of that address reach only {site}.',
    unknown:
      'The design does not say how the address of “{endpoint}” moves. If it cannot leave {site}, clients lose the API with that site.',
  },
  why: 'Routers send an address to one site. A device elsewhere takes over only with a stretched subnet, a new route, or a new DNS answer.',
  remedy:
    'Ask the network team for a failover between the sites, and enter it at the load balancer. Otherwise use a DNS name.',
  remedies: { address: 'Enter the DNS name of the load balancer as its address.' },
  references: [references.kubeadmHa],
  wrong: lacksSiteFailover,
  fix: null,
});
