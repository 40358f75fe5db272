import type { InstallRefusal } from '../conditions/refusals.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';

const texts = localizedTexts({
  refused: 'Cannot be installed: {why}',
  'control-plane/api-version': 'kubeadm {version} is too old for the config files',
  'control-plane/feature-gate': 'kubeadm {version} does not have the feature gate {gate}',
  'etcd/kubeadm-min-version': 'etcd {version} is too old for kubeadm {kubernetes}',
  'etcd/initial-cluster': 'initial-cluster does not match the etcd members',
  'control-plane/installer-setting': '{installer} does not allow a setting',
  'etcd/installer-placement': '{installer} runs etcd only on its masters',
  'lb/sealed-host': 'a node of {installer} cannot run a load balancer',
  'naming/hostname-invalid': '“{name}” is not a valid host name',
  'naming/hostname-duplicate': 'two hosts are named {name}',
  'network/family-mismatch': '{networks} are all {family}',
  nodeFamily: '{installer} needs an {family} address on every node',
  'network/ip-invalid': '{cidr} is not a network',
  'network/pod-mask-diff': 'the pod network {cidr} is too large',
  'network/service-large': 'the service network {cidr} is too large',
  'network/service-small': 'the service network {cidr} is too small',
  'sizing/master-min': '{host} is too small for a master',
});

/** Says why the installer or etcd refuses to install the cluster. */
export function describeRefusal({ rule, data }: InstallRefusal): Message {
  const isOfNode = rule === 'network/family-mismatch' && 'installer' in data;
  return message(texts.refused, { why: message(texts[isOfNode ? 'nodeFamily' : rule], data) });
}
