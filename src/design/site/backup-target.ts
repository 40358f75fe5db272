import type { EtcdCluster } from '../model/topology.ts';

/**
 * A parsed backup target for scripts. Its fields contain no characters that a shell or program
 * would interpret.
 */
export type BackupTarget = { readonly path: string } & (
  | { readonly kind: 'folder' }
  | { readonly kind: 'ssh'; readonly login: string; readonly port?: number }
  | { readonly kind: 's3'; readonly bucket: string }
);

/**
 * Reads `/folder`, `user@host:path`, `sftp://user@host:port/path` or `s3://bucket/path`. Any other
 * text is only a note for people.
 */
export function parseBackupTarget({
  backupTarget = '',
}: Pick<EtcdCluster, 'backupTarget'>): BackupTarget | undefined {
  const text = backupTarget.trim();
  if (text.startsWith('sftp://')) return parseSftpUrl(text);
  const [, bucket, inBucket = ''] = /^s3:\/\/([a-z\d][a-z\d.-]+)(?:\/(.*))?$/.exec(text) ?? [];
  const [, login, onHost = ''] =
    /^(\w[\w.-]*@(?:\w[\w.-]*|\[[\d:a-f]+\])):(?:~\/)?(.*)$/i.exec(text) ?? [];
  const given = bucket === undefined ? (login === undefined ? text : onHost) : inBucket;
  const names = given.split('/').filter((name) => name !== '');
  if (!names.every((name) => /^\.?\w[\w.-]*$/.test(name))) return undefined;
  if (bucket !== undefined) return { kind: 's3', bucket, path: names.join('/') };
  const path = (given.startsWith('/') ? '/' : '') + names.join('/');
  if (login !== undefined) return { kind: 'ssh', login, path };
  return path.startsWith('/') && names.length > 0 ? { kind: 'folder', path } : undefined;
}

/** The path is absolute, unless it starts with `/~/`. */
function parseSftpUrl(url: string): BackupTarget | undefined {
  const [, login, port, path = ''] =
    /^sftp:\/\/([\w.-]+@(?:[\w.-]+|\[[\w:]+\]))(?::([1-9]\d{0,4}))?(\/.*)?$/.exec(url) ?? [];
  if (login === undefined || Number(port) > 65_535) return undefined;
  const target = parseBackupTarget({ backupTarget: `${login}:${path.replace(/^\/~\//, '')}` });
  return target?.kind === 'ssh' && port !== undefined ? { ...target, port: Number(port) } : target;
}
