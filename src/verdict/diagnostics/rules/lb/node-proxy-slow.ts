import { nodeProxySettings } from '../../../../design/model/load-balancing/node-proxy.ts';
import { ruleOnNodeProxy } from '../../support/rule-on.ts';

const thresholds = {
  heartbeat: {
    value: 10,
    unit: 's',
    about: { en: 'Timeout for a kubelet heartbeat' },
  },
} as const;

export const rule = ruleOnNodeProxy({
  id: 'lb/node-proxy-slow',
  severity: 'warning',
  thresholds,
  title: 'Proxy waits too long for a failed master',
  says: {
    slow: '“{endpoint}” waits {seconds} s for a master that does not respond. The kubelet’s heartbeat times out before the proxy tries another master.',
  },
  why: 'Nodes whose heartbeats fail become NotReady, and Kubernetes evicts their pods, even though other masters are healthy.',
  remedy: 'Set a connection timeout of a few seconds.',
  references: [
    'Kubernetes, KubeletConfiguration, nodeStatusUpdateFrequency: 10 s, which is also the timeout of a heartbeat (cmd/kubelet/app/server.go)',
  ],
  wrong: (endpoint, { index }) => {
    const { connectTimeout: seconds } = nodeProxySettings(endpoint);
    const isSlow = seconds >= thresholds.heartbeat.value;
    return isSlow && index.controlPlanes.length > 1 && { data: { seconds } };
  },
  fix: { safe: 'Wait only 2 s', patch: { connectTimeout: 2 } },
});
