import { lacksNonlocalBind } from '../../../conditions/load-balancers.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...lacksNonlocalBind,
  severity: 'error',
  title: 'Standby cannot bind to the VIP',
  says: {
    bind: '“{loadBalancer}” listens only on its VIP. The kernel does not let a host bind to a VIP that it does not hold, so the standby will not start.',
  },
  why: 'A process can bind only to local addresses, unless net.ipv4.ip_nonlocal_bind is set. If the standby load balancer cannot start, it cannot take over.',
  remedy: 'Allow the host to bind to a VIP held by another host, or listen on all addresses.',
  field: 'bindTo',
  references: [
    'Measured: HAProxy 2.6 fails at start ("Cannot assign requested address"), not at -c; NGINX 1.22 at -t',
  ],
  fix: {
    safe: 'Allow binding to a VIP held by another host',
    patch: { nonlocalBind: true },
  },
});
