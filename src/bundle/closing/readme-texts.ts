import { localizedTexts } from '../../design/model/message.ts';

/** The texts that the last steps of every installer's README share. */
export const closingTexts = localizedTexts({
  createTitle: 'Create the cluster',
  joinTitle: 'Join the other nodes',
  connectTitle: 'Connect to the cluster',
  pluginTitle: 'Install the network plugin',
  spreadTitle: 'Spread the cluster’s DNS',
  listed: 'kubectl should list your nodes.',
  noConnection:
    'If kubectl cannot connect, check that your computer can resolve and reach the `server` in `private/kubeconfig`.',
  ownPlugin:
    'Install your network plugin now, with the pod CIDR {pods}. No node is Ready without a plugin.',
  created: 'kubectl should list the resources that it has created.',
  noManifest:
    'If the manifest cannot be read, correct its location in the design, or apply it yourself.',
  deployed: 'Helm should end without an error. The next step shows whether the nodes become ready.',
  noChart:
    'If Helm cannot download the chart, check its access to the repository in the command, and repeat this step.',
  notReady: 'If the wait times out, {describe} shows why a node is not ready.',
  dnsNodes:
    'The last line that begins with `CoreDNS runs on:` should name two nodes, if two can run CoreDNS.',
  snapshot:
    'To get a snapshot of etcd, run `etcdctl snapshot save` against one member. “Operating etcd clusters for Kubernetes” in the documentation of Kubernetes has the flags.',
});
