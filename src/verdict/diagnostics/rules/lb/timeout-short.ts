import { loadBalancerSettings } from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import { references } from '../../support/references.ts';
import { ruleOnForwarder } from '../../support/rule-on.ts';

/**
 * The idle timeout in seconds that the fix sets: four hours, as for the kubelet's streaming
 * connections.
 */
const PROPOSED = 14_400;

const thresholds = {
  idle: {
    value: 600,
    unit: 's',
    about: { en: 'Shortest idle timeout that does not break watches, exec or logs' },
  },
} as const;

export const rule = ruleOnForwarder({
  id: 'lb/timeout-short',
  severity: 'warning',
  thresholds,
  title: 'Idle timeout too short',
  says: {
    short:
      '“{loadBalancer}” closes connections that are idle for {seconds} s. This breaks idle kubectl exec and kubectl logs sessions, and watches that have no recent events.',
  },
  why: 'API connections stay open for hours and are often idle. Many guides suggest a timeout of 20 or 35 seconds, which breaks them. Each broken watch causes a new list request, which adds load on all masters.',
  remedy:
    'Set the idle timeout to several hours. TCP keepalives will still detect dead peers much sooner.',
  field: 'idleTimeout',
  references: [
    references.kubeadmConsiderations,
    'Measured: HAProxy 2.6 with timeout tunnel 8s cut a watch at 8.1 s; NGINX 1.22 exactly at proxy_timeout',
  ],
  wrong: (loadBalancer) => {
    // The settings round up to the shortest time that can be exported, but an import can have less.
    const seconds = loadBalancer.idleTimeout || loadBalancerSettings(loadBalancer).idleTimeout;
    return seconds < thresholds.idle.value && { data: { seconds } };
  },
  fix: {
    safe: 'Set the idle timeout to four hours',
    patch: { idleTimeout: PROPOSED },
  },
});
