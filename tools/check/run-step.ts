import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** Folder of reports and logs. */
export const RESULTS = path.resolve(import.meta.dirname, '../../test-results');

/** The npm that started this process, or the one on the PATH. */
function npm() {
  const script = process.env['npm_execpath'];
  return script && /\.c?js$/.test(script)
    ? { command: process.execPath, args: [script] }
    : { command: 'npm', args: [] };
}

/** Only ends what hangs: tests must pass on slow computers, too. */
const LIMIT_MS = 90 * 60_000;

interface Outcome {
  ok: boolean;
  /** Why the script ended, unless it exited by itself. */
  problem: string | null;
  /** Of {@link runQuietly}. */
  output?: string;
}

/**
 * Runs a script of package.json in its own process group, so that a timeout or Ctrl-C ends all
 * processes that it started.
 *
 * @param output An open file that receives the output instead of the terminal.
 */
export function runScript(
  script: string,
  args: readonly string[] = [],
  output?: number,
): Promise<Outcome> {
  const { command, args: first } = npm();
  const grouped = process.platform !== 'win32';
  const child = spawn(command, [...first, 'run', '--silent', script, '--', ...args], {
    stdio: ['ignore', output ?? 'inherit', output ?? 'inherit'],
    detached: grouped,
  });
  const end = (signal: NodeJS.Signals) => {
    if (!child.pid) return;
    try {
      // `child.kill` spares a process that has got the ID of an ended child, as is common on Windows.
      if (grouped) process.kill(-child.pid, signal);
      else child.kill(signal);
    } catch {
      // The process has already ended.
    }
  };

  return new Promise((resolve) => {
    // An interrupt first: Playwright then ends its browsers and server, which are in other groups.
    const stop = () => {
      end('SIGINT');
      setTimeout(end, 5_000, 'SIGKILL').unref();
    };
    let timedOut = false;
    const timer = setTimeout(() => {
      timedOut = true;
      stop();
    }, LIMIT_MS);
    process.once('SIGINT', stop);
    process.once('SIGTERM', stop);

    const settle = (outcome: Outcome) => {
      clearTimeout(timer);
      process.off('SIGINT', stop);
      process.off('SIGTERM', stop);
      // End everything that the script left running in the background.
      end('SIGKILL');
      resolve(outcome);
    };
    child.once('error', (error) => settle({ ok: false, problem: error.message }));
    child.once('exit', (status, signal) => {
      if (timedOut) settle({ ok: false, problem: `stopped after ${LIMIT_MS / 60_000} minutes` });
      else settle({ ok: status === 0, problem: signal ? `ended by ${signal}` : null });
    });
  });
}

/** Like {@link runScript}, but returns the output instead of printing it. */
export async function runQuietly(script: string, args?: readonly string[]): Promise<Outcome> {
  mkdirSync(RESULTS, { recursive: true });
  const log = path.join(RESULTS, `${script.replaceAll(':', '-')}.log`);
  const file = openSync(log, 'w');
  const outcome = await runScript(script, args, file);
  closeSync(file);
  return { ...outcome, output: readFileSync(log, 'utf8').trim() };
}
