import { encryptionFileOf, encryptionFile } from '../../design/site/api-server-settings.ts';
import {
  changeKeys,
  countSecrets,
  restartApiServers,
  rewriteSecrets,
} from '../shell/encryption.ts';
import { externalEtcdctl, onHost, stackedEtcdctl } from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { commands, say, type StepItem } from '../shell/step.ts';
import { chapters } from './chapters.ts';
import { externalHosts } from './restore-step.ts';
import type { MakeStep } from './step.ts';

const usesKeys = ({ index }: ExportContext): boolean =>
  encryptionFileOf(index.topology.cluster) === encryptionFile;

/** Makes the key before kubeadm starts the first API server. Other masters get it when they join. */
export function firstKey(context: ExportContext, at: SiteHost): readonly string[] {
  return usesKeys(context) ? changeKeys([at], 'encrypt') : [];
}

/** What the first master’s step says about the key. */
export function keyItems(context: ExportContext): readonly StepItem[] {
  return usesKeys(context)
    ? [
        say(
          {
            en: 'The commands also make the key that encrypts Secrets in etcd, in `{encryptionFile}`. Store a copy in a safe place, apart from the snapshots. Without the key, nobody can read the Secrets of a snapshot.',
          },
          { encryptionFile },
        ),
      ]
    : [];
}

/** Lists how many Secrets are stored with which encryption. */
export function howSecretsAreStored(context: ExportContext): string {
  const [first] = context.site.controlPlanes;
  if (first === undefined) return '';
  const [member] = clusterEtcd(context).placement === 'external' ? externalHosts(context) : [];
  return member === undefined
    ? onHost(first, `${stackedEtcdctl(first)} ${countSecrets}`)
    : onHost(member, `${externalEtcdctl} ${countSecrets}`);
}

export const changeKeyStep: MakeStep = (context) => {
  const masters = context.site.controlPlanes;
  const [first] = masters;
  if (first === undefined || !usesKeys(context)) return undefined;
  const restart = restartApiServers(masters, context.index.topology.cluster.apiServerPort);
  return {
    title: chapters.changeKey,
    when: { en: 'somebody who should not may have the key for Secrets' },
    run: [
      say({
        en: 'The order matters: an API server that lacks a key cannot read the Secrets of the others. If a command fails, repair the cause, and run the block again before you go on. First, all masters learn to read with a new key:',
      }),
      commands(...changeKeys(masters, 'add-key'), restart),
      say({ en: 'Then they write with the new key, and every Secret is written again:' }),
      commands(...changeKeys(masters, 'use-new-key'), restart, rewriteSecrets(first)),
      say({
        en: 'Remove the old key last. Older snapshots still need it, so keep the copy of the old file as long as you keep them.',
      }),
      commands(...changeKeys(masters, 'remove-old-keys'), restart),
    ],
    check: [
      say({ en: 'This number of Secrets can be read, so none needs the old key.' }),
      commands(onHost(first, secretsReadable), howSecretsAreStored(context)),
    ],
    undo: [
      say(
        {
          en: 'Before the old key is removed, nothing needs to be undone: both keys work. Afterwards, put the copy of `{encryptionFile}` back on every master, and restart the API servers.',
        },
        { encryptionFile },
      ),
    ],
  };
};

/** Fails if the API server cannot decrypt one of them. */
const secretsReadable =
  'KUBECONFIG=/etc/kubernetes/admin.conf kubectl get secrets --all-namespaces --no-headers | wc -l';
