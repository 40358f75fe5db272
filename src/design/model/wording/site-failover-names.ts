import { localizedTexts } from '../message.ts';

/** How the address of the company's own load balancer moves to another site. */
export const siteFailoverNames = localizedTexts({
  routing: 'By BGP',
  dns: 'By DNS (GSLB)',
  subnet: 'By a stretched subnet',
  none: 'Cannot fail over',
});
