import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { findProgram, type TestProgram } from '../../tools/check/tools.ts';

/** The commands that the tests need: the path of each in WebDriver, and its name in Firefox. */
export const driverCommands = {
  url: 'WebDriver:Navigate',
  'execute/sync': 'WebDriver:ExecuteScript',
  actions: 'WebDriver:PerformActions',
  'window/rect': 'WebDriver:SetWindowRect',
} as const;

/** A running browser. */
export interface Browser {
  readonly send: (command: keyof typeof driverCommands, parameters: object) => Promise<unknown>;
  /** Folder of downloads. */
  readonly home: string;
}

/** Milliseconds until a browser that shows nothing counts as broken. Slow computers need time. */
const LIMIT = 120_000;

/** Repeats `look` until it returns something. */
export async function waitForValue<T>(
  what: string,
  look: () => Promise<T | null | undefined>,
): Promise<T> {
  for (const end = Date.now() + LIMIT; Date.now() < end; await pause(50)) {
    const found = await look();
    if (found !== null && found !== undefined) return found;
  }
  throw new Error(`not seen in ${LIMIT / 1000} s: ${what}`);
}

/** Programs that end together. They use a temporary home folder. */
export class ProgramGroup {
  readonly home = mkdtempSync(path.join(tmpdir(), 'quorate-browser-'));
  readonly #running: ChildProcess[] = [];

  start(name: TestProgram, args: readonly string[], env: NodeJS.ProcessEnv = {}): ChildProcess {
    const found = findProgram(name);
    if ('missing' in found) throw new Error(found.missing);
    const child = spawn(found.path, args, {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
      env: { ...process.env, HOME: this.home, XDG_RUNTIME_DIR: this.home, ...env },
    });
    this.#running.push(child);
    return child;
  }

  async end(): Promise<void> {
    for (const child of this.#running.toReversed()) {
      const ended = new Promise((resolve) => child.once('exit', resolve));
      if (!child.kill()) continue;
      await Promise.race([ended, pause(5_000)]);
      child.kill('SIGKILL');
    }
    rmSync(this.home, { recursive: true, force: true, maxRetries: 10 });
  }
}
