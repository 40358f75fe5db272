import { rejectedReadyzChecks } from '../../../conditions/rejected-readyz-checks.ts';
import { withoutOption } from '../../support/cluster-options.ts';
import { defineRule } from '../../support/rule-on.ts';

const OPTION = 'anonymous-auth';

export const rule = defineRule({
  ...rejectedReadyzChecks,
  severity: 'error',
  title: 'API server rejects health checks',
  says: {
    probes:
      'The API servers reject requests without credentials (anonymous-auth=false). kubeadm’s health probes have no credentials, so they fail and the kubelet keeps restarting the API servers.',
    installer:
      '“{loadBalancer}” checks /readyz, but {installer} returns 401 to requests without credentials, so every master is marked as down.',
    flag: '“{loadBalancer}” checks /readyz, but the API servers return 401 to requests without credentials (anonymous-auth=false), so every master is marked as down.',
    unsure:
      '“{loadBalancer}” checks /readyz, but it is not known whether the API servers allow that without credentials. If they do not, every master is marked as down.',
  },
  why: 'Health checks do not send credentials, so they need anonymous access. An AuthenticationConfiguration can limit that access to specific paths.',
  remedy:
    'With kubeadm, remove the anonymous-auth flag, or allow anonymous access only to the health endpoints and cluster-info. With other installers, use a TCP check.',
  field: 'apiServerOptions',
  references: [
    'Kubernetes, Authenticating, "Anonymous authenticator configuration": https://kubernetes.io/docs/reference/access-authn-authz/authentication/',
    'kubeadm 1.37, util/staticpod/utils.go (probes without credentials) and discovery/token/token.go (cluster-info)',
    'Measured with kube-apiserver 1.34: /livez, /readyz and cluster-info answer 401',
    'rancher/rke2 issue 7374: https://github.com/rancher/rke2/issues/7374',
  ],
  fix: (index, _, { messageId, targets: [{ id }] }) =>
    messageId === 'probes'
      ? {
          suggestion: 'Remove {option}',
          data: { option: OPTION },
          cluster: withoutOption(index, 'apiServerOptions', OPTION),
        }
      : {
          suggestion: 'Use a TCP check',
          edit: (draft) =>
            draft.patch(index.endpoints.has(id) ? 'endpoints' : 'components', id, {
              healthCheck: 'tcp',
            }),
        },
});
