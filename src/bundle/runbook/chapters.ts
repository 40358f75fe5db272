import { localizedTexts } from '../../design/model/message.ts';

/**
 * Titles of the chapters that other texts refer to. As a value in a text, a title becomes a link:
 * `stepText({ en: 'See {renew}.' }, { renew: chapters.renew })`.
 */
export const chapters = localizedTexts({
  externalEtcd: 'External etcd',
  backup: 'Backup',
  restore: 'Rehearse the restore',
  apiDown: 'The API does not respond',
  quorumLost: 'etcd has lost quorum',
  etcdFull: 'etcd is full',
  replaceMaster: 'Replace a master',
  replaceMember: 'Replace an etcd member',
  replaceLoadBalancer: 'Replace a load balancer',
  renew: 'Renew the certificates',
  changeKey: 'Change the key for Secrets',
  expiredKubelet: 'A kubelet’s certificate has expired',
  upgrade: 'Upgrade',
});
