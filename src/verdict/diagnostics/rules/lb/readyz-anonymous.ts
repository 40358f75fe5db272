import { rejectsProbes } from '../../../conditions/masters.ts';
import { withoutOption } from '../../support/cluster-options.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const OPTION = 'anonymous-auth';

export const rule = ruleOnDesign({
  id: 'lb/readyz-anonymous',
  severity: 'error',
  title: 'API server rejects its own probes',
  says: {
    probes:
      'The API servers reject requests without credentials (anonymous-auth=false). kubeadm’s probes have none, so the kubelet keeps restarting the API servers.',
  },
  why: 'Health checks get 401 too, and “kubeadm join” cannot read cluster-info. An AuthenticationConfiguration can instead limit anonymous access to certain paths.',
  remedy:
    'Remove the flag, or allow only /livez, /readyz, /healthz and /api/v1/namespaces/kube-public/configmaps/cluster-info.',
  references: [
    'Kubernetes, Authenticating, "Anonymous authenticator configuration": https://kubernetes.io/docs/reference/access-authn-authz/authentication/',
    'kubeadm 1.37, util/staticpod/utils.go (probes without credentials) and discovery/token/token.go (cluster-info)',
    'Measured with kube-apiserver 1.34: /livez, /readyz and cluster-info answer 401',
  ],
  wrong: rejectsProbes,
  fix: (index) => ({
    suggestion: 'Remove {option}',
    data: { option: OPTION },
    cluster: withoutOption(index, 'apiServerOptions', OPTION),
  }),
});
