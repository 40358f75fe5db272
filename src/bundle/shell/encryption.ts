import { encryptionFile } from '../../design/site/api-server-settings.ts';
import {
  kubeadmFolder,
  kubectl,
  onAll,
  onHost,
  retryCommand,
  pipeToEachHost,
  saveInputAs,
} from './remote.ts';
import type { SiteHost } from '../../design/site/site-host.ts';

/** The script on a master that creates and changes {@link encryptionFile}. */
export const encryptionScript = `${kubeadmFolder}/encryption.sh`;

/** The subcommands of {@link encryptionScript}, which `encryption-script.ts` implements. */
export type EncryptionChange =
  | 'prepare'
  | 'encrypt'
  | 'decrypt'
  | 'add-key'
  | 'use-new-key'
  | 'remove-old-keys';

/**
 * Changes the keys on the first master, and copies them to the others. An API server reads them only
 * when it starts.
 */
export function changeEncryptionKeys(
  [first, ...others]: readonly SiteHost[],
  change: EncryptionChange,
): readonly string[] {
  if (first === undefined) return [];
  const take = `umask 077; ${saveInputAs(encryptionFile)}`;
  return [
    onHost(first, `sh ${encryptionScript} ${change}`),
    ...(others.length === 0 ? [] : [pipeToEachHost(first, `cat ${encryptionFile}`, others, take)]),
  ];
}

/** Fails unless all masters have the same file with keys. */
export function sameKeysCheck(masters: readonly SiteHost[]): string {
  const sums = `sums=$(${onAll(masters, `sha256sum ${encryptionFile}`)})`;
  return `${sums} && [ "$(echo "$sums" | grep -Eo '[0-9a-f]{64}' | sort -u | wc -l)" -eq 1 ]`;
}

/**
 * Returns a command that rewrites every Secret, so that it is stored with the current key. It
 * retries, because a Secret that changes at the same time causes a conflict.
 */
export function rewriteSecrets(master: SiteHost): string {
  const get = `${kubectl} get secrets --all-namespaces -o`;
  const rewrite = `${get} json | ${kubectl} replace -f - >/dev/null`;
  return retryCommand(onHost(master, `names=$(${get} name) && { [ -z "$names" ] || ${rewrite}; }`));
}

const countByStorage = (prefix: string): string =>
  `get ${prefix} --prefix --print-value-only | tr -d "\\0" | grep -aoE "^k8s(:enc:[a-z]+)?" | sort | uniq -c`;

/** Arguments of `etcdctl`, and a filter that counts Secrets by how they are stored. */
export const countSecrets = countByStorage('/registry/secrets/');

/**
 * Arguments of `etcdctl`, and a filter that fails if any object is encrypted, or if etcd lists none.
 * An operator's config can encrypt other resources than Secrets.
 */
export const noneEncrypted = `--command-timeout=5m ${countByStorage('/registry/')} | awk "{ print } /enc/ { found = 1 } END { exit found || !NR }"`;

/** Arguments of `etcdctl`, and a filter that fails if any Secret is not encrypted. */
export const allEncrypted = `${countSecrets} | awk "{ print } !/enc/ { found = 1 } END { exit found }"`;
