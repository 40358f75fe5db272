import { localizedTexts } from '../../design/model/message.ts';

/** The texts that the last steps of every installer's README share. */
export const closingTexts = localizedTexts({
  createTitle: 'Create the cluster',
  joinTitle: 'Join the other nodes',
  connectTitle: 'Connect to the cluster',
  pluginTitle: 'Install the network plugin',
  spreadTitle: 'Spread out the CoreDNS pods',
  listed: 'kubectl should list your nodes.',
  noConnection:
    'If kubectl cannot connect, check that your computer can resolve and reach the `server` in `private/kubeconfig`.',
  ownPlugin:
    'Install your network plugin now, with the pod CIDR {pods}. Nodes do not become Ready without a plugin.',
  created: 'kubectl should list the resources that it has created.',
  noManifest:
    'If the manifest cannot be read, correct its location in the design, or apply it yourself.',
  deployed:
    'Helm should finish without an error. The next step shows whether the nodes become ready.',
  noChart:
    'If Helm cannot download the chart, check that it can reach the repository given in the command, then repeat this step.',
  notReady: 'If the wait times out, {describe} shows why a node is not ready.',
  dnsNodes:
    'The last line that begins with `CoreDNS runs on:` should list two nodes, provided that two nodes can run CoreDNS.',
  snapshot:
    'To take an etcd snapshot, run `etcdctl snapshot save` against one member. For the flags, see “Operating etcd clusters for Kubernetes” in the Kubernetes documentation.',
});
