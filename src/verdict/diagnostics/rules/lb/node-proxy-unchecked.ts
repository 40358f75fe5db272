import { answersReadyz } from '../../../../design/model/control-plane/installer.ts';
import { nodeProxySettings } from '../../../../design/model/load-balancing/node-proxy.ts';
import { ruleOnNodeProxy } from '../../support/rule-on.ts';

/**
 * Reports an HAProxy node proxy without a health check. Skips NGINX, which has no active checks and
 * is left to lb/tcp-check.
 */
export const rule = ruleOnNodeProxy({
  id: 'lb/node-proxy-unchecked',
  severity: 'warning',
  title: 'Node-local proxy has no health check',
  says: {
    unchecked:
      '“{endpoint}” does not run health checks on the masters. While a master is unresponsive, new connections are still sent to it and wait up to {seconds} s.',
  },
  why: 'With a health check, HAProxy stops using a failed master after a few seconds, and connections no longer wait for it.',
  remedy: 'Turn on HAProxy’s health check.',
  explains: { losses: ['partial'], ifRunning: true },
  references: ['HAProxy configuration manual, “check” and “option redispatch”'],
  wrong: (endpoint, { index }) => {
    const { healthCheck, connectTimeout: seconds } = nodeProxySettings(endpoint);
    const isUnchecked = endpoint.software === 'haproxy' && healthCheck === 'none';
    return isUnchecked && index.controlPlanes.length > 1 && { data: { seconds } };
  },
  fix: (_, { index }) =>
    answersReadyz(index.topology.cluster) === true
      ? { safe: 'Check /readyz', patch: { healthCheck: 'readyz' } }
      : { safe: 'Use a TCP check', patch: { healthCheck: 'tcp' } },
});
