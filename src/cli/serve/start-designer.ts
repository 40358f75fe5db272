import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { localizedTexts, message } from '../../design/model/message.ts';
import { CliError } from '../cli-error.ts';
import { textOption, type Invocation, type OptionValues } from '../command.ts';
import { describeFileError } from '../output/file-problem.ts';
import { builtWebAppFolder, serveStaticFolder, type OtherAnswer } from './page-server.ts';
import { servesQuorate } from './serves-quorate.ts';

const texts = localizedTexts({
  notBuilt: 'The designer has not been built. Run npm run build.',
  usedByQuorate:
    'Quorate is already running on port {port}. Open {url}, or choose another port with --port. Each port has its own saved designs.',
  usedByOther:
    'Port {port} is in use by a process that does not appear to be Quorate. Stop that process and try again. You can also choose another port with --port, but each port has its own saved designs.',
  noPort: 'Port {port} cannot be used: {problem}.',
  port: '--port {text}: use a number up to 65535.',
});

/**
 * The default port, the same as that of `npm start`, because browsers store designs separately for
 * each port.
 */
export const usualPort = 4173;

export interface Designer {
  readonly port: number;
  readonly url: string;
  readonly closed: Promise<0>;
}

export interface DesignerOptions {
  /** How many further ports to try if `usualPort` is in use. Ignored with `--port`. */
  readonly morePorts?: number;
  readonly other?: OtherAnswer;
}

/** Thrown if the port is in use by another process that serves the designer. */
export class QuorateAlreadyRuns extends CliError {
  readonly url: string;

  constructor(port: number) {
    const url = localhostUrl(port);
    super(message(texts.usedByQuorate, { port, url }));
    this.url = url;
  }
}

/** Serves the designer on the port of `--port`. Throws CliError if that is not possible. */
export async function startDesigner(
  { options }: Invocation,
  { morePorts = 0, other }: DesignerOptions = {},
): Promise<Designer> {
  const chosen = portOption(options);
  const folder = builtWebAppFolder();
  if (folder === undefined) throw new CliError(message(texts.notBuilt));
  const listen = (port: number): Promise<Server> =>
    serveStaticFolder(folder, port, other).catch(async (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EADDRINUSE')
        throw new CliError(message(texts.noPort, { port, problem: describeFileError(error) }));
      if (chosen === undefined && port < usualPort + morePorts) return listen(port + 1);
      if (await servesQuorate(localhostUrl(port))) throw new QuorateAlreadyRuns(port);
      throw new CliError(message(texts.usedByOther, { port }));
    });
  const server = await listen(chosen ?? usualPort);
  const { port } = server.address() as AddressInfo;
  const closed = new Promise<0>((resolve) => server.once('close', () => resolve(0)));
  return { port, url: localhostUrl(port), closed };
}

function localhostUrl(port: number): string {
  return `http://localhost:${port}/`;
}

function portOption(options: OptionValues): number | undefined {
  const text = textOption(options, 'port');
  if (text === undefined) return undefined;
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= 65_535) return port;
  throw new CliError(message(texts.port, { text }));
}
