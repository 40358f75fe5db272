import type { BundleFile } from '../../../bundle/exporter.ts';

/**
 * Finds the file to show for the chosen path. If its host was renamed, this is the same file in the
 * new folder. Otherwise it is the most useful file to read first.
 */
export function fileToShow(
  files: readonly BundleFile[],
  path: string | null,
  isNew: (path: string) => boolean,
): BundleFile | undefined {
  const chosen = files.find((file) => file.path === path);
  if (chosen !== undefined || path === null) return chosen ?? firstFile(files);
  const onHost = pathOnHost(path);
  return (
    files.find((file) => isNew(file.path) && pathOnHost(file.path) === onHost) ?? firstFile(files)
  );
}

/** Path on the host: `hosts/lb-1/etc/…` becomes `/etc/…`. Other paths stay the same. */
function pathOnHost(path: string): string {
  return path.replace(/^hosts\/[^/]+/, '');
}

/** Prefers the load balancer config of a host, then any other config of a host. */
function firstFile(files: readonly BundleFile[]): BundleFile | undefined {
  const onHosts = files.filter(({ path }) => path.startsWith('hosts/'));
  return (
    onHosts.find(({ syntax }) => syntax === 'haproxy' || syntax === 'nginx') ??
    onHosts.find(({ syntax }) => syntax !== 'shell' && syntax !== 'text') ??
    files[0]
  );
}

/** Permission bits in octal, for example `0644`. */
export function octalMode(mode: number): string {
  return mode.toString(8).padStart(4, '0');
}

/** Permission bits as in `ls -l`, for example `rw-r--r--`. */
export function symbolicMode(mode: number): string {
  return Array.from('rwxrwxrwx', (letter, at) => ((mode >> (8 - at)) & 1 ? letter : '-')).join('');
}

/** The last name of a path. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
