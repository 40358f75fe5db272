import { localizedTexts, message, renderMessage } from '../../design/model/message.ts';
import type { CliCommand } from '../command.ts';
import { openInBrowser } from '../serve/open-in-browser.ts';
import { startDesigner, usualPort } from '../serve/start-designer.ts';

const texts = localizedTexts({ ready: 'Quorate is ready: {url}\nPress Ctrl+C to stop.\n' });

export const serveCommand: CliCommand = {
  name: 'serve',
  synopsis: '[--port N]',
  summary: `Open the designer in the browser. Only this computer can reach it. The default port is ${usualPort}.`,
  options: { port: { type: 'string' } },
  mostArguments: 0,
  async run(invocation) {
    const { language, environment } = invocation;
    const { url, closed } = await startDesigner(invocation);
    environment.print(renderMessage(message(texts.ready, { url }), language));
    openInBrowser(url);
    return closed;
  },
};
