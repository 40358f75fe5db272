import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const program = path.resolve(import.meta.dirname, '../../dist-cli/quorate.js');
export const file = 'prod.topology.yaml';

/** A git repository with one design, and `quorate open` on it. */
export class WorkingCopy {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'quorate-open-'));
  readonly path = path.join(this.folder, file);
  readonly committed: string;
  printed = '';
  url = '';
  stop = async (): Promise<void> => undefined;
  readonly #port: string;

  constructor(port: string) {
    this.#port = port;
    this.quorate('edit', file, '--start', 'stacked-3-zones');
    const commented = this.read().replace(/name: lb-2,.*/, '$& # in the old rack');
    this.committed = `# Reviewed by the platform team.\n${commented}`;
    this.write(this.committed);
    this.git('init', '--quiet');
    this.git('add', file);
    this.git('commit', '--quiet', '--message', 'Add the design');
  }

  quorate(...args: string[]): string {
    return execFileSync(process.execPath, [program, ...args], {
      cwd: this.folder,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }

  git(...args: string[]): string {
    const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false'];
    const options = settings.flatMap((each) => ['-c', each]);
    return execFileSync('git', [...options, ...args], {
      cwd: this.folder,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }

  readonly read = (): string => readFileSync(this.path, 'utf8');

  /** As editors do: a new file takes the place of the old one. */
  write(text: string): void {
    writeFileSync(`${this.path}~`, text);
    renameSync(`${this.path}~`, this.path);
  }

  replace(old: string, next: string): void {
    if (!this.read().includes(old)) throw new Error(`${file} has no ${old}`);
    this.write(this.read().replaceAll(old, next));
  }

  async start(): Promise<void> {
    // The browser of the tests reaches only 127.0.0.1. The variable keeps another one from opening.
    const args = ['--dns-result-order=ipv4first', program, 'open', file, '--port', this.#port];
    const child = spawn(process.execPath, args, {
      cwd: this.folder,
      env: { ...process.env, CI: 'true' },
    });
    const ended = once(child, 'exit');
    this.stop = async () => void (await Promise.all([ended, child.kill()]));
    const [printed] = (await Promise.race([once(child.stdout, 'data'), ended])) as [unknown];
    this.printed = String(printed);
    this.url = /http:\S+/.exec(String(printed))?.[0].replace('localhost', '127.0.0.1') ?? '';
  }

  async end(): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true });
  }
}
