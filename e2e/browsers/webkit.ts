import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { freePort } from '../support/free-port.ts';
import { waitForValue, type Browser, type ProgramGroup } from './browser.ts';

/** Starts WebKit, the engine of Safari, in a window on a screen that exists only in memory. */
export async function startWebKit(programs: ProgramGroup): Promise<Browser> {
  const screen = ['-screen', '0', '1500x1000x24', '-nolisten', 'tcp'];
  const { stdio } = programs.start('Xvfb', ['-displayfd', '3', ...screen]);
  const [display] = (await once(stdio[3] as Readable, 'data')) as [Buffer];
  const port = await freePort();
  const env = { DISPLAY: `:${display.toString().trim()}`, NO_AT_BRIDGE: '1' };
  programs.start('WebKitWebDriver', [`--port=${port}`], env);

  const ask = async (where: string, parameters: object): Promise<unknown> => {
    const body = JSON.stringify(parameters);
    const address = `http://127.0.0.1:${port}/session${where}`;
    const response = await fetch(address, { method: 'POST', body });
    const { value } = (await response.json()) as { value: unknown };
    if (!response.ok) throw new Error(`${where}: ${JSON.stringify(value)}`);
    return value;
  };
  const session = await waitForValue('WebKit', () =>
    ask('', { capabilities: {} }).catch(() => null),
  );
  const { sessionId } = session as { sessionId: string };
  const { home } = programs;
  return { home, send: (command, parameters) => ask(`/${sessionId}/${command}`, parameters) };
}
