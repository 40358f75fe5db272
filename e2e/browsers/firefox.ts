import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import path from 'node:path';
import { driverCommands, waitForValue, type Browser, type ProgramGroup } from './browser.ts';

/** Starts Firefox. Debian has no WebDriver for it, so it gets the commands in its own protocol. */
export async function startFirefox(programs: ProgramGroup): Promise<Browser> {
  const { home } = programs;
  const settings = {
    'marionette.port': 0,
    'browser.download.dir': home,
    'browser.download.folderList': 2,
  };
  const lines = Object.entries(settings).map(
    ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`,
  );
  writeFileSync(path.join(home, 'user.js'), lines.join(''));
  programs.start('firefox-esr', ['--headless', '--marionette', '--profile', home]);
  const port = await waitForValue('Firefox', () =>
    readFile(path.join(home, 'MarionetteActivePort'), 'utf8').catch(() => null),
  );
  const ask = connectMarionette(Number(port));
  await ask('WebDriver:NewSession', {});
  return { home, send: (command, parameters) => ask(driverCommands[command], parameters) };
}

type Answer = readonly [error: unknown, result: { readonly value?: unknown } | null];

/**
 * Connects to Firefox. Each message is its length, a colon and JSON. Firefox begins with a greeting,
 * which is no array.
 */
function connectMarionette(port: number): (name: string, parameters: object) => Promise<unknown> {
  const socket = connect(port, '127.0.0.1');
  const waiting = new Map<unknown, (answer: Answer) => void>();
  let received = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    for (;;) {
      const start = received.indexOf(':') + 1;
      const end = start + Number(received.subarray(0, start - 1).toString());
      if (start === 0 || received.length < end) return;
      const message: unknown = JSON.parse(received.subarray(start, end).toString());
      received = received.subarray(end);
      if (!Array.isArray(message)) continue;
      const [, id, ...answer] = message as [unknown, unknown, ...Answer];
      waiting.get(id)?.(answer);
    }
  });
  const stop = (): void => waiting.forEach((answer) => answer(['Firefox has ended', null]));
  socket.on('error', stop).on('close', stop);
  return async (name, parameters) => {
    const id = waiting.size;
    const answer = new Promise<Answer>((resolve) => waiting.set(id, resolve));
    const message = JSON.stringify([0, id, name, parameters]);
    socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [error, result] = await answer;
    if (error !== null) throw new Error(`${name}: ${JSON.stringify(error)}`);
    return result?.value;
  };
}
