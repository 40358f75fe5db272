import { fileLimitTooLow, neededOpenFiles } from '../../../conditions/load-balancers.ts';
import { loadBalancerSettings } from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import { requiredFileLimit } from '../../support/connections.ts';
import { defineRule } from '../../support/rule-on.ts';

const thresholds = {
  perConnection: {
    value: neededOpenFiles.perConnection,
    about: { en: 'Open files per connection' },
  },
  others: {
    value: neededOpenFiles.others,
    about: { en: 'Other open files: listeners, checks, logs' },
  },
} as const;

export const rule = defineRule({
  ...fileLimitTooLow,
  severity: 'error',
  thresholds,
  title: 'Open file limit too low',
  says: {
    haproxy:
      '“{loadBalancer}” has an open file limit of {files}, but needs {needed} for {connections} connections. HAProxy will not start.',
    nginx:
      '“{loadBalancer}” has an open file limit of {files}, but needs {needed} for {connections} connections. NGINX will reject clients before it reaches its connection limit.',
  },
  why: 'Each connection needs two file descriptors: one for the client and one for the master. HAProxy raises its open file limit at startup, and exits if it cannot.',
  remedy: 'Raise the service’s open file limit (LimitNOFILE), or allow fewer connections.',
  field: 'fileLimit',
  references: [
    'Measured: HAProxy 2.6 with maxconn 20000 and a hard limit of 20000: "Cannot raise FD limit to 40034"',
  ],
  fix: (loadBalancer) => {
    const { maxConnections } = loadBalancerSettings(loadBalancer);
    const fileLimit = requiredFileLimit(loadBalancer, maxConnections);
    return {
      safe: 'Raise the open file limit to {fileLimit}',
      data: { fileLimit },
      patch: { fileLimit },
    };
  },
});
