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

const typingErrors = localizedTexts({
  sameAddress: '{first} and {host} have the same address',
  notAnAddress: 'The address “{address}” of {owner} is not an IP address',
  reserved: 'The address {address} of {owner} is reserved for another use',
  notAName: 'The address “{value}” of {name} is neither an IP address nor a DNS name',
});

/** Names a typing error, or says why the installer or etcd refuses to install the cluster. */
export function describeInstallBlocker({ rule, says, data }: InstallRefusal): Message {
  if (rule === 'network/ip-duplicate' || rule === 'lb/vip-is-host-ip')
    return message(typingErrors.sameAddress, data);
  if (rule === 'control-plane/unusable-setting') return message(typingErrors.notAName, data);
  if (rule === 'network/ip-invalid' && says !== 'notANetwork')
    return message(typingErrors[says === 'notAnAddress' ? says : 'reserved'], data);
  const isOfNode = rule === 'network/family-mismatch' && 'installer' in data;
  return message(texts.refused, { why: message(texts[isOfNode ? 'nodeFamily' : rule], data) });
}
