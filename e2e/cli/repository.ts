import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

/** Runs git in a folder, without the settings of the user. */
export function git(folder: string, ...args: readonly string[]): string {
  return execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.org', ...args], {
    cwd: folder,
    encoding: 'utf8',
    stdio: 'pipe',
    env: { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' },
  }).trim();
}

export function commitAll(folder: string): void {
  git(folder, 'add', '--all');
  git(folder, 'commit', '--allow-empty', '--message', 'Change');
}

/** Checks out one commit without its history, as `actions/checkout` does. */
export function shallowCheckout(origin: string, ref: string, folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  git(origin, 'init', folder);
  git(folder, 'remote', 'add', 'origin', pathToFileURL(origin).href);
  git(folder, 'fetch', '--no-tags', '--depth=1', 'origin', `+${ref}:refs/remotes/pull/1`);
  git(folder, 'checkout', '--detach', 'refs/remotes/pull/1');
}
