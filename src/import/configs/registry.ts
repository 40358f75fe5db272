import { withInstallerDetection } from './distributions/installer-marks.ts';
import { ansibleReader } from './tools/ansible.ts';
import { checkScriptReader } from './load-balancer/check-script.ts';
import { containerdReader } from './kubernetes/containerd.ts';
import { etcdReader } from './etcd/etcd.ts';
import type { ConfigReader } from './facts.ts';
import { etcdctlReader } from './etcd/etcdctl-output.ts';
import { haproxyReader } from './load-balancer/haproxy.ts';
import { collectedReader } from './tools/collected.ts';
import { hostsFileReader } from './tools/hosts-file.ts';
import { hostListReader } from './distributions/host-lists.ts';
import { hostTableReader } from './tools/host-table.ts';
import { keepalivedContainerReader } from './load-balancer/keepalived-container.ts';
import { keepalivedReader } from './load-balancer/keepalived.ts';
import { kubeApiserverReader } from './kubernetes/kube-apiserver.ts';
import { kubeManagersReader } from './kubernetes/kube-managers.ts';
import { kubeVipReader } from './kubernetes/kube-vip.ts';
import { kubeadmReader } from './kubernetes/kubeadm.ts';
import { kubectlNodesReader } from './kubernetes/kubectl-nodes.ts';
import { kubeletReader } from './kubernetes/kubelet.ts';
import { kubekeyReader } from './tools/kubekey.ts';
import { nginxReader } from './load-balancer/nginx.ts';
import { kubeadmCommandReader } from './kubernetes/kubeadm-command.ts';
import { rancherReader } from './distributions/rancher.ts';
import { talosReader } from './distributions/talos.ts';
import { terraformReader } from './terraform/terraform.ts';

/** All supported kinds of config files. The first reader that recognises a file reads it. */
export const configReaders: readonly ConfigReader[] = [
  // First, because Terraform's files can embed any other config.
  terraformReader,
  // Early, because its files are by far the largest and slow to search.
  withInstallerDetection(kubectlNodesReader),
  collectedReader,
  haproxyReader,
  keepalivedReader,
  nginxReader,
  // Before `kubeadmReader`, because a sealos Clusterfile can include kubeadm documents.
  hostListReader,
  kubeadmReader,
  kubeadmCommandReader,
  talosReader,
  rancherReader,
  checkScriptReader,
  hostsFileReader,
  kubeVipReader,
  keepalivedContainerReader,
  kubeApiserverReader,
  kubeManagersReader,
  kubeletReader,
  containerdReader,
  etcdReader,
  kubekeyReader,
  withInstallerDetection(ansibleReader),
  etcdctlReader,
  // Last, because the output of many programs is a table.
  hostTableReader,
];
