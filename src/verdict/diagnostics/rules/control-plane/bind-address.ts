import { bindAddressProblems } from '../../../conditions/masters.ts';
import { programOfOptions, withoutOption, type OptionList } from '../../support/cluster-options.ts';
import { defineRule } from '../../support/rule-on.ts';

const OPTION = 'bind-address';
const optionLists = Object.keys(programOfOptions) as OptionList[];

/**
 * Reports address flags that do not suit every master. kubeadm gives all masters the same flags.
 */
export const rule = defineRule({
  ...bindAddressProblems,
  severity: 'warning',
  title: 'API server listens on only one address',
  says: {
    loopback: 'The API servers listen only on {address}, which other hosts cannot reach.',
    elsewhere:
      'The API servers are set to listen on {address}. They will not start on {hosts}, where this address does not exist.',
    local:
      'The API server listens only on {address}, so “{endpoint}” cannot connect to it on 127.0.0.1.',
    shared:
      '{program} is configured with {option} {address} on every master. {hosts} {hosts|does|do} not have this address, so {program} will not start there.',
    advertised:
      'All API servers advertise {address}, including those on other hosts ({hosts}). If the host with this address fails, pods can no longer reach the API.',
    front:
      'All API servers advertise the same address ({address}), so each node opens a tunnel to only one master. kubectl logs and exec fail when another master handles the request.',
  },
  why: 'By default, the API server listens on every address of its host. With bind-address it listens on only one, so kube-vip and local checks can no longer reach it on 127.0.0.1.',
  remedy:
    'Remove bind-address. If a load balancer runs on the same host, give it a different port.',
  remedies: {
    shared: 'Remove the flag, or set it to each master’s own address.',
    advertised: 'Remove advertise-address, so that each master advertises its own address.',
    front: 'Remove advertise-address, so that each master advertises its own address.',
  },
  field: 'apiServerOptions',
  references: [
    'kube-apiserver, --bind-address: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/',
    'kube-vip, static pod manifest (host alias kubernetes for 127.0.0.1)',
    'Measured: kube-controller-manager and etcd end with “cannot assign requested address”',
    'kubernetes/pkg/controlplane/reconcilers/lease.go (one lease for each advertised address)',
    'rancher/rke2 issue 9179: https://github.com/rancher/rke2/issues/9179',
  ],
  // The fix removes the flag. To restrict access, the user must use a firewall instead.
  fix: (index, _, { messageId, data }) => {
    if (!['shared', 'advertised', 'front'].includes(messageId)) {
      return {
        suggestion: 'Make the API servers listen on all addresses',
        cluster: withoutOption(index, 'apiServerOptions', OPTION),
      };
    }
    const list = optionLists.find((each) => programOfOptions[each] === data?.['program']);
    return (
      list !== undefined && {
        suggestion: 'Remove the address from the shared flags',
        cluster: withoutOption(index, list, String(data?.['option'])),
      }
    );
  },
});
