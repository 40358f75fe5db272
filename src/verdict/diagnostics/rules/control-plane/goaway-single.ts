import { optionValue } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { isBalancingEndpoint } from '../../../../design/model/schema/endpoint-traits.ts';
import { withoutOption } from '../../support/cluster-options.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const OPTION = 'goaway-chance';

/**
 * Reports `goaway-chance` without load balancing. kube-vip does not count, because its clients
 * reconnect to the same API server.
 */
export const rule = ruleOnDesign({
  id: 'control-plane/goaway-single',
  severity: 'warning',
  title: 'Clients reconnect for no benefit',
  says: {
    oneMaster:
      '{option}={value} makes clients reconnect occasionally, but there is only one master to reconnect to.',
    noBalancer:
      '{option}={value} makes clients reconnect occasionally, but there is no load balancer to send them to another master.',
  },
  why: 'This flag spreads HTTP/2 connections across several API servers behind a load balancer. With only one API server, or without a load balancer, it just causes extra reconnects.',
  remedy: 'Remove the flag. The bundle sets it automatically in designs that benefit from it.',
  field: 'apiServerOptions',
  references: [
    'kube-apiserver, --goaway-chance: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/',
  ],
  wrong: ({ topology, controlPlanes, loadBalancers }) => {
    const value = optionValue(topology.cluster.apiServerOptions, OPTION);
    const masters = controlPlanes.length;
    if (value === undefined || !(Number(value) > 0) || masters === 0) return false;
    const data = { option: OPTION, value };
    if (masters === 1) return { data };
    const balanced = loadBalancers.length > 0 || topology.endpoints.some(isBalancingEndpoint);
    return !balanced && { says: 'noBalancer', data };
  },
  fix: (index) => ({
    safe: 'Remove {option}',
    data: { option: OPTION },
    cluster: withoutOption(index, 'apiServerOptions', OPTION),
  }),
});
