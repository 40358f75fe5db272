import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { LabError } from '../lab-error.ts';
import { environment, outputOf } from '../run.ts';

/** Go builds the newest release. The two others come from conda-forge, for the upgrade. */
export const labReleases = { newest: '1.37.3', older: '1.32.3', newer: '1.33.4' } as const;

/** Folder of the lab's shell scripts. The lab starts in the root of the repository. */
export const scriptFolder = path.resolve('e2e/lab/whole');

/** Folder with what the hosts are made of, and with their disks. */
export const labCache = path.resolve(
  process.env['QUORATE_LAB_CACHE'] ??
    path.join(process.env['XDG_CACHE_HOME'] ?? path.join(homedir(), '.cache'), 'quorate-lab'),
);

const programs =
  'go micromamba apt-get dpkg-scanpackages gpg openssl ssh-keygen gcc ip nsenter unshare flock';

/** Throws LabError with what this computer lacks. */
export async function requireComputer(): Promise<void> {
  const refuse = (why: string) => new LabError(`Whole clusters cannot run here: ${why}.`);
  if (process.platform !== 'linux' || process.arch !== 'x64')
    throw refuse('they need Linux on x64');
  if (process.getuid?.() !== 0) throw refuse('the lab makes network namespaces, which needs root');
  if (!existsSync('/sys/fs/cgroup/cpu/cpu.shares')) throw refuse('they need cgroup v1');
  const lookUp = `for name in ${programs}; do command -v $name >/dev/null || echo $name; done`;
  const missing = (await outputOf('sh', ['-c', lookUp])).trim().replaceAll('\n', ', ');
  if (missing !== '') throw refuse(`install ${missing}`);
}

/** Downloads and builds what the cache lacks. */
export async function fillCache(needed: readonly string[]): Promise<void> {
  const script = path.join(scriptFolder, 'prepare.sh');
  const releases = new Set([labReleases.newest, ...needed]);
  // `timeout` ends the script with all that it has started, also when it is ended itself.
  const child = spawn('timeout', ['1h', 'bash', script, labCache, ...releases], {
    env: environment,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  const stop = (): void => void child.kill();
  process.once('exit', stop);
  const [status] = await once(child, 'close');
  process.removeListener('exit', stop);
  if (status !== 0) throw new LabError('The preparation has failed. The next start goes on there.');
}
