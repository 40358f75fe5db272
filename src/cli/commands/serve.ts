import { localizedTexts, message, renderMessage } from '../../design/model/message.ts';
import { formatOption, type CliCommand } from '../command.ts';
import { openInBrowser } from '../serve/open-in-browser.ts';
import { startDesigner } from '../serve/start-designer.ts';

const texts = localizedTexts({ ready: 'Quorate is ready: {url}\nPress Ctrl+C to stop.\n' });

export const serveCommand: CliCommand = {
  options: { port: { type: 'string' } },
  mostArguments: 0,
  async run(invocation) {
    const { options, language, environment } = invocation;
    const format = formatOption(options, ['text', 'json']);
    const { url, closed } = await startDesigner(invocation);
    environment.print(
      format === 'json'
        ? `${JSON.stringify({ url })}\n`
        : renderMessage(message(texts.ready, { url }), language),
    );
    openInBrowser(url);
    return closed;
  },
};
