import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { CliError } from '../cli-error.ts';

const texts = localizedTexts({
  noRepository: 'No git repository was found here.',
  notFound: '{revision} is not in this checkout. Check the name, or add --fetch.',
  notFetched: '{revision} could not be fetched from origin: {reason}',
  noHistory:
    'This checkout has no commit in common with {revision}. If the checkout is shallow, add --fetch.',
  revision: '--base {revision}: specify a branch, a tag or a commit.',
  notCompared: 'git cannot compare with {commit}: {problem}',
});

/** The commit that designs are compared with. */
export interface BaseCommit {
  /** The real path of the work tree. */
  readonly root: string;
  readonly commit: string;
}

function runGit(folder: string, args: readonly string[]) {
  const { status, stdout, stderr, error } = spawnSync('git', args, {
    cwd: folder,
    env: { ...process.env, GIT_TERMINAL_PROMPT: '0' },
    stdio: ['ignore', 'pipe', 'pipe'],
    maxBuffer: 64_000_000,
    timeout: 300_000,
  });
  return status === 0
    ? { out: stdout }
    : { problem: error?.message ?? stderr.toString().trim().split('\n')[0] ?? '' };
}

const gitOutput = (folder: string, ...args: readonly string[]): string | undefined =>
  runGit(folder, args).out?.toString().trimEnd();

/** The root of the git work tree that contains `folder`. */
export function gitRootOf(folder: string): string | undefined {
  const root = gitOutput(folder, 'rev-parse', '--show-toplevel');
  return root === undefined ? undefined : realpathSync.native(root);
}

/**
 * How many more commits each attempt fetches into a shallow clone. The first is enough for most
 * pull requests.
 */
const steps = [1, 50, 1_000, 1_000_000];

/**
 * Finds the merge base of HEAD and `revision`, so that later changes of the base branch do not
 * count. Returns the reason if there is none.
 */
export function findMergeBase(
  folder: string,
  revision: string,
  fetch: boolean,
): BaseCommit | Message {
  // Rejects a revision that git would read as an option, or as a refspec that updates a branch.
  if (/^[-+]|[:*\s]/.test(revision)) {
    throw new CliError(message(texts.revision, { revision }));
  }
  const root = gitRootOf(folder);
  if (root === undefined) return message(texts.noRepository);
  const commitOf = (name: string): string | undefined =>
    gitOutput(root, 'rev-parse', '--verify', '--quiet', `${name}^{commit}`);
  const head = commitOf('HEAD') ?? 'HEAD';
  const isShallow = gitOutput(root, 'rev-parse', '--is-shallow-repository') === 'true';
  const known = Number(gitOutput(root, 'rev-list', '--count', head) ?? 0);
  const remote = /^HEAD\b/.test(revision) ? head : revision.replace(/^origin\//, '');
  let reason = message(texts.notFound, { revision });
  for (const step of fetch && isShallow ? steps : [undefined]) {
    const depth = step === undefined ? [] : [`--depth=${known + step}`];
    const fetchRef = (name: string) =>
      runGit(root, [
        'fetch',
        '--quiet',
        '--no-tags',
        '--no-recurse-submodules',
        ...depth,
        'origin',
        name,
      ]);
    const fetched = fetch ? fetchRef(remote) : undefined;
    const newest = fetched?.out && remote !== head ? commitOf('FETCH_HEAD') : undefined;
    if (step !== undefined && remote !== head) fetchRef(head);
    const tip = newest ?? commitOf(revision) ?? commitOf(`origin/${revision}`);
    const commit = tip === undefined ? undefined : gitOutput(root, 'merge-base', tip, head);
    if (commit !== undefined) return { root, commit };
    if (fetched?.problem !== undefined) {
      return message(texts.notFetched, { revision, reason: fetched.problem });
    }
    if (tip !== undefined) reason = message(texts.noHistory, { revision });
  }
  return reason;
}

/** Whether `path`, relative to the repository root, exists in the base commit. */
export function isInBaseCommit({ root, commit }: BaseCommit, path: string): boolean {
  return gitOutput(root, '--literal-pathspecs', 'ls-tree', commit, '--', path) !== '';
}

/** The content of a file in the base commit, with git's checkout filters applied. */
export function readFileAtCommit(
  { root, commit }: BaseCommit,
  path: string,
): Uint8Array | undefined {
  return runGit(root, ['cat-file', '--filters', `${commit}:${path}`]).out;
}

/** The files of the base that the work tree lacks, each with its new path if git sees a rename. */
export function filesRemovedSince({
  root,
  commit,
}: BaseCommit): ReadonlyMap<string, string | undefined> {
  const args = ['diff', '--name-status', '-z', '--find-renames', '--diff-filter=DR', commit, '--'];
  const { out, problem = '' } = runGit(root, args);
  if (out === undefined) throw new CliError(message(texts.notCompared, { commit, problem }));
  const words = out.toString().split('\0');
  const gone = new Map<string, string | undefined>();
  for (let at = 0; at + 1 < words.length; at += words[at] === 'D' ? 2 : 3) {
    gone.set(words[at + 1] ?? '', words[at] === 'D' ? undefined : words[at + 2]);
  }
  return gone;
}
