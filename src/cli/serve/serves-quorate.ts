import { get } from 'node:http';

const timeLimit = 3_000;
/** The title is in the head of the page, so a longer answer is not read to its end. */
const mostCharacters = 20_000;

/**
 * Whether the server at `url` answers with the designer. It goes by the page's title, so that it
 * also recognises `npm start`.
 */
export function servesQuorate(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    let page = '';
    const options = { agent: false, signal: AbortSignal.timeout(timeLimit) };
    const request = get(url, options, (response) => {
      response.setEncoding('utf8').on('data', (chunk: string) => {
        page += chunk;
        if (page.length > mostCharacters) request.destroy();
      });
    });
    // Ignores errors, because `close` follows each of them.
    request.on('error', () => undefined);
    request.on('close', () => resolve(page.includes('<title>Quorate</title>')));
  });
}
