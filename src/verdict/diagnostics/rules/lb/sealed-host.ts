import { installerOf } from '../../../../design/model/installer.ts';
import { ruleOnLoadBalancer } from '../../support/rule-on.ts';

export const rule = ruleOnLoadBalancer({
  id: 'lb/sealed-host',
  severity: 'warning',
  title: 'Load balancer on a node without a shell',
  says: {
    sealed:
      '“{loadBalancer}” is on a node of {installer}, which has no shell and no packages. The exported files cannot be installed there.',
  },
  why: 'Talos runs only its own services and containers. The files for HAProxy, NGINX and keepalived need systemd.',
  remedy: 'Put the load balancers on their own hosts, or use the VIP that Talos has built in.',
  references: ['Talos, README: https://github.com/siderolabs/talos'],
  wrong: ({ host }, { index }) => {
    const { name, isSealed } = installerOf(index.topology.cluster);
    const isNode = (index.componentsOnHost.get(host) ?? []).some(
      ({ kind }) => kind === 'control-plane' || kind === 'worker',
    );
    return isSealed === true && isNode && { data: { installer: name } };
  },
  fix: null,
});
