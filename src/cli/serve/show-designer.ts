import { localizedTexts, message, renderMessage } from '../../design/model/message.ts';
import { formatOption, type Invocation } from '../command.ts';
import { openInBrowser } from './open-in-browser.ts';
import { QuorateAlreadyRuns, startDesigner } from './start-designer.ts';

const texts = localizedTexts({
  ready: 'Quorate is ready: {url}\nPress Ctrl+C to stop.\n',
  running: 'Quorate is already running: {url}\n',
});

/**
 * Serves the designer without a file, prints its address and opens it in the browser. Tries no other
 * port, because the browser stores designs separately for each port.
 * @param ifRunning what to do if Quorate already serves that port
 */
export async function showDesigner(
  invocation: Invocation,
  ifRunning: 'open' | 'refuse',
): Promise<0> {
  const { options, language, environment } = invocation;
  const format = formatOption(options, ['text', 'json']);
  const show = (text: keyof typeof texts, url: string): void => {
    environment.print(
      format === 'json'
        ? `${JSON.stringify({ url })}\n`
        : renderMessage(message(texts[text], { url }), language),
    );
    openInBrowser(url);
  };
  try {
    const { url, closed } = await startDesigner(invocation);
    show('ready', url);
    return closed;
  } catch (error) {
    if (!(error instanceof QuorateAlreadyRuns) || ifRunning === 'refuse') throw error;
    show('running', error.url);
    return 0;
  }
}
