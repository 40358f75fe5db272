/**
 * Every command over ssh and scp in the product is written here, so that all of them use the same
 * login, and run as root.
 */
import { usualAccess, type Access } from '../../design/site/access.ts';
import { command, sh, type ShellWord } from '../../format/shell.ts';

/**
 * A command in which the shell where the line is typed expands `$names`. They must not contain a
 * single quote.
 */
export interface Expanding {
  readonly expands: string;
}

/** A command for the shell on a host. */
export type Remote = string | Expanding;

/** Returns the login of a host whose address is in a variable of the shell, such as `host`. */
export function loginIn({ user }: Access, variable: string): ShellWord {
  return { code: `"${user.replace(/[\\$`"]/g, '\\$&')}@$${variable}"` };
}

/** Runs a command as root. */
export function ssh(
  access: Access,
  to: ShellWord,
  remote: Remote,
  ...options: readonly ShellWord[]
): string {
  return `${sshTo(access, to, ...options)} ${asRoot(access, remote)}`;
}

/** The beginning of a line, up to the login. */
export function sshTo(access: Access, to: ShellWord, ...options: readonly ShellWord[]): string {
  return command('ssh', ...options, ...way(access, '-p'), to);
}

/** The shell on a host that reads a script. */
export function rootShell(access: Access): string {
  return isRoot(access) ? 'sh -s' : 'sudo sh -s';
}

/** @param words flags, sources and target of scp. It has the rights of the user, not those of root. */
export function scp(access: Access, flags: readonly string[], ...words: readonly string[]): string {
  return command('scp', ...flags, ...way(access, '-P'), ...words);
}

export function isRoot({ user }: Access): boolean {
  return user === usualAccess.sshUser;
}

/** The name under which ssh remembers the key of a host. */
export function knownAs({ port }: Access, host: string): string {
  return port === usualAccess.sshPort ? host : `[${host}]:${port}`;
}

function way({ port, jumpHost }: Access, portFlag: '-p' | '-P'): ShellWord[] {
  return [
    ...(port === usualAccess.sshPort ? [] : [portFlag, port]),
    ...(jumpHost === undefined ? [] : ['-J', jumpHost]),
  ];
}

/** One program and its arguments, without anything that only a shell understands. */
const plainCommand =
  /^(?!(?:cd|command|exec|export|set|type|ulimit|umask) )[\w./-]+(?: [\w@%+:,./=-]+)*$/;

/** Quotes a command for a host. With sudo, a shell runs it, as sudo itself runs only programs. */
function asRoot(access: Access, remote: Remote): string {
  if (typeof remote === 'object') {
    const { expands } = remote;
    return isRoot(access)
      ? `"${expands}"`
      : `"sudo sh -c '${expands.replaceAll("'", String.raw`'\\''`)}'"`;
  }
  if (isRoot(access)) return sh(remote);
  if (plainCommand.test(remote)) return sh(`sudo ${remote}`);
  // Double quotes are easier to read than quoted single quotes.
  return /['"$`\\!]/.test(remote) ? sh(`sudo sh -c ${sh(remote)}`) : `"sudo sh -c '${remote}'"`;
}
