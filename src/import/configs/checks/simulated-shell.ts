import { Bash, defineCommand, InMemoryFs } from 'just-bash/browser';
import type { SimulatedHost } from './host-state.ts';
import { programsOf } from './programs.ts';

/** Folders where a script keeps its own files, which do not exist before its first run. */
const ownFiles = /^\/(?:tmp|run|dev\/shm|var\/(?:tmp|run|log|lock|lib))\b/;
/** The process id of a load balancer. The file often remains after a crash. */
const processFile = /^\/(?:var\/)?run\/.*(?:haproxy|nginx)[^/]*\.pid$/;
const connection = /^\/dev\/tcp\/([^/]+)\/(\d+)$/;
const programFolder = /^\/(?:usr\/)?(?:local\/)?s?bin\//;

/** Enough for a script that counts its failures in a file. */
const mostRuns = 10;

/** A check asks once or a few times, and prints a line. All limits count work, not time. */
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
  /** Whether a limit has ended it, as the timeout of keepalived would. */
  readonly isEndless: boolean;
  /** Files and programs that are on the host, but not in the imported files. */
  readonly missing: readonly string[];
}

/**
 * The files of a host, as far as they are known. Other files are `missing`. They are taken as
 * absent, or as present programs that succeed.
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
    await this.#prepare(path);
    return super.exists(path);
  }

  override async stat(path: string) {
    await this.#prepare(path);
    return super.stat(path);
  }

  override async readFile(...[path, options]: Parameters<InMemoryFs['readFile']>) {
    await this.#prepare(path);
    return super.readFile(path, options);
  }

  override async readFileBuffer(path: string) {
    await this.#prepare(path);
    return super.readFileBuffer(path);
  }

  override async readFileBytes(path: string) {
    await this.#prepare(path);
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
    // Bash connects here instead of writing a file.
    if (!this.#isConnected(path)) throw new Error(`ENOENT: no such file or directory, ${path}`);
  }

  #isConnected(path: string): boolean {
    const [, name, port] = connection.exec(path) ?? [];
    return name === undefined || this.#host.connect(name, Number(port)) !== 'refused';
  }

  /** Makes a file that is asked for, if the host has it. */
  async #prepare(path: string): Promise<void> {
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
 * Runs a command of keepalived.conf on a simulated host, as often as keepalived would until a
 * script that counts its runs has decided.
 * @param files the scripts that the user imported, by path
 * @param guess for everything that is not imported
 */
export async function runCommand(
  command: string,
  files: Readonly<Record<string, string>>,
  host: SimulatedHost,
  guess: 'absent' | 'succeeds',
): Promise<ShellResult> {
  const script = [command, ...Object.values(files)].join('\n');
  const programs = programsOf(host, script);
  const unclear = new Set<string>();
  const commands = Object.entries(programs).map(([name, program]) =>
    defineCommand(name, async (args) => {
      const result = program(args);
      if (result === undefined) unclear.add([name, ...args].join(' '));
      const { status, output = '' } = result ?? { status: guess === 'absent' ? 1 : 0 };
      return { exitCode: status, stdout: output, stderr: '' };
    }),
  );
  // Scripts call programs by path, too. The shell knows them only in /usr/bin and /bin.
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
    // `grep -v $$` must find only the line of the script.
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
