import { Bash, defineCommand, InMemoryFs } from 'just-bash/browser';
import type { SimulatedHost } from './host-state.ts';
import { fakeProgramsFor } from './programs.ts';

/** Folders where a script keeps its own files, which do not exist before its first run. */
const ownFiles = /^\/(?:tmp|run|dev\/shm|var\/(?:tmp|run|log|lock|lib))\b/;
/** The PID file of a load balancer, which often remains after a crash. */
const processFile = /^\/(?:var\/)?run\/.*(?:haproxy|nginx)[^/]*\.pid$/;
const connection = /^\/dev\/tcp\/([^/]+)\/(\d+)$/;
const programFolder = /^\/(?:usr\/)?(?:local\/)?s?bin\//;

/**
 * How often a check is repeated at most. Enough for a script that counts its failures in a file.
 */
const mostRuns = 10;

/**
 * Limits for the simulated shell. They are low, because a check only makes a few requests. They
 * count operations, not time.
 */
const executionLimits = {
  maxLoopIterations: 100,
  maxCommandCount: 400,
  maxCallDepth: 20,
  maxAwkIterations: 2_000,
  maxSedIterations: 2_000,
  maxJqIterations: 2_000,
  maxArrayElements: 10_000,
  maxBraceExpansionResults: 10_000,
  maxStringLength: 200_000,
  maxOutputSize: 200_000,
};
const mostWritten = 200_000;

export interface ShellResult {
  readonly status: number;
  /** Whether an execution limit aborted the command, as keepalived's timeout would. */
  readonly isEndless: boolean;
  /** Files and programs that the command used, but that are neither imported nor simulated. */
  readonly missing: readonly string[];
}

/**
 * The simulated file system, with the imported scripts. Other paths are recorded in `missing`, and
 * `guess` says whether they are absent or programs that succeed.
 */
class HostFiles extends InMemoryFs {
  readonly missing = new Set<string>();
  isChanged = false;
  written = 0;
  readonly #host: SimulatedHost;
  readonly #guess: 'absent' | 'succeeds';

  constructor(
    files: Readonly<Record<string, string>>,
    host: SimulatedHost,
    guess: 'absent' | 'succeeds',
  ) {
    super(
      Object.fromEntries(
        Object.entries(files).map(([path, content]) => [path, { content, mode: 0o755 }]),
      ),
    );
    this.#host = host;
    this.#guess = guess;
  }

  override async exists(path: string): Promise<boolean> {
    await this.#createOnFirstAccess(path);
    return super.exists(path);
  }

  override async stat(path: string) {
    await this.#createOnFirstAccess(path);
    return super.stat(path);
  }

  override async readFile(...[path, options]: Parameters<InMemoryFs['readFile']>) {
    await this.#createOnFirstAccess(path);
    return super.readFile(path, options);
  }

  override async readFileBuffer(path: string) {
    await this.#createOnFirstAccess(path);
    return super.readFileBuffer(path);
  }

  override async readFileBytes(path: string) {
    await this.#createOnFirstAccess(path);
    return super.readFileBytes(path);
  }

  override async writeFile(...[path, content, options]: Parameters<InMemoryFs['writeFile']>) {
    this.#noteWrite(path, content.length);
    return super.writeFile(path, content, options);
  }

  override async appendFile(...[path, content, options]: Parameters<InMemoryFs['appendFile']>) {
    this.#noteWrite(path, content.length);
    return super.appendFile(path, content, options);
  }

  #noteWrite(path: string, length: number): void {
    this.written += length;
    if (this.written > mostWritten) throw new Error(`ENOSPC: no space left on device, ${path}`);
    if (!path.startsWith('/dev/')) this.isChanged = true;
    // A write to `/dev/tcp/HOST/PORT` opens a connection in Bash, and fails if that is refused.
    if (!this.#isConnected(path)) throw new Error(`ENOENT: no such file or directory, ${path}`);
  }

  #isConnected(path: string): boolean {
    const [, name, port] = connection.exec(path) ?? [];
    return name === undefined || this.#host.connect(name, Number(port)) !== 'refused';
  }

  /**
   * Creates a file on first access: a `/dev/tcp` connection, a PID file, or a stub for a program
   * that was not imported.
   */
  async #createOnFirstAccess(path: string): Promise<void> {
    if (await super.exists(path)) return;
    if (connection.test(path)) {
      if (this.#isConnected(path)) await super.writeFile(path, '');
    } else if (processFile.test(path)) {
      await super.writeFile(path, '101\n');
    } else if (!ownFiles.test(path) && !path.startsWith('/dev/')) {
      this.missing.add(path.replace(programFolder, ''));
      if (this.#guess === 'succeeds') {
        await super.writeFile(path, '#!/bin/sh\nexit 0\n');
        await super.chmod(path, 0o755);
      }
    }
  }
}

/**
 * Runs a command of keepalived.conf on a simulated host. A command that writes files is repeated up
 * to `mostRuns` times, because it may count its failures.
 * @param files the scripts that the user imported, by path
 * @param guess how files and programs behave that were not imported
 */
export async function runCommand(
  command: string,
  files: Readonly<Record<string, string>>,
  host: SimulatedHost,
  guess: 'absent' | 'succeeds',
): Promise<ShellResult> {
  const script = [command, ...Object.values(files)].join('\n');
  const programs = fakeProgramsFor(host, script);
  const unclear = new Set<string>();
  const commands = Object.entries(programs).map(([name, program]) =>
    defineCommand(name, async (args) => {
      const result = program(args);
      if (result === undefined) unclear.add([name, ...args].join(' '));
      const { status, output = '' } = result ?? { status: guess === 'absent' ? 1 : 0 };
      return { exitCode: status, stdout: output, stderr: '' };
    }),
  );
  // Adds wrappers for calls such as `/usr/sbin/ss`, because the shell provides commands only in
  // /usr/bin and /bin.
  const wrappers = Object.keys(programs).flatMap((name) =>
    ['/sbin', '/usr/sbin', '/usr/local/bin', '/usr/local/sbin'].map((folder) => [
      `${folder}/${name}`,
      `#!/bin/sh\nexec /usr/bin/${name} "$@"\n`,
    ]),
  );
  const fs = new HostFiles({ ...Object.fromEntries(wrappers), ...files }, host, guess);
  const shell = new Bash({
    fs,
    cwd: '/',
    customCommands: commands,
    sleep: async () => undefined,
    executionLimits,
    // An unusual PID, so that `grep -v $$` removes no other line by accident.
    processInfo: { pid: 48_271 },
  });
  fs.missing.clear();
  fs.isChanged = false;
  fs.written = 0;
  let [status, isEndless] = [0, false];
  for (let run = 0; run === 0 || (fs.isChanged && !isEndless && run < mostRuns); run += 1) {
    const { exitCode, stderr } = await shell.exec(command).catch((error: unknown) => {
      if (fs.written <= mostWritten) throw error;
      return { exitCode: 1, stderr: '' };
    });
    isEndless = fs.written > mostWritten || /too many|exceeded|executionLimits/.test(stderr);
    status = isEndless ? 1 : exitCode;
  }
  return { status, isEndless, missing: [...fs.missing, ...unclear] };
}
