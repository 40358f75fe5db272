import { waitForValue, type Browser } from './browser.ts';

/** Special keys, as the characters that WebDriver uses for them. */
export const SHIFT = '\uE008';
export const ESCAPE = '\uE00C';
export const ENTER = '\uE007';
export const CONTROL = '\uE009';

/** Runs in the page. Returns the middle of the first visible element with this name or text. */
const look = `
  const [selector, name] = arguments;
  for (const element of document.querySelectorAll(selector)) {
    const said = element.getAttribute('aria-label') || element.alt || element.textContent;
    const { x, y, width, height } = element.getBoundingClientRect();
    const isShown = width > 0 && getComputedStyle(element).visibility === 'visible';
    if (isShown && new RegExp(name).test(said.trim()))
      return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  }
  return null;`;

interface Place {
  readonly x: number;
  readonly y: number;
}

/** A page as its user sees and uses it. */
export class UserPage {
  readonly #browser: Browser;

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  async open(address: string): Promise<void> {
    await this.#browser.send('url', { url: address });
  }

  run(script: string, ...args: readonly unknown[]): Promise<unknown> {
    return this.#browser.send('execute/sync', { script, args });
  }

  /** Waits until an element no longer moves. */
  async see(selector: string, name = /^/): Promise<Place> {
    let before: string | undefined;
    return waitForValue(`${selector} ${name}`, async () => {
      const seen = (await this.run(look, selector, name.source)) as Place | null;
      const stands = JSON.stringify(seen) === before;
      before = JSON.stringify(seen);
      return stands ? seen : null;
    });
  }

  async click(selector: string, name?: RegExp): Promise<void> {
    const { x, y } = await this.see(selector, name);
    const actions = [
      { type: 'pointerMove', duration: 0, x, y },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ];
    await this.#browser.send('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  /** Drags an element with the mouse to a point of the page. */
  async drag(selector: string, to: Place): Promise<void> {
    const { x, y } = await this.see(selector);
    const actions = [
      { type: 'pointerMove', duration: 0, x, y },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerMove', duration: 100, x: x + 20, y },
      { type: 'pointerMove', duration: 100, ...to },
      { type: 'pointerUp', button: 0 },
    ];
    await this.#browser.send('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  /** Presses keys at the same time. */
  async press(...keys: readonly string[]): Promise<void> {
    const actions = [
      ...keys.map((value) => ({ type: 'keyDown', value })),
      ...keys.toReversed().map((value) => ({ type: 'keyUp', value })),
    ];
    await this.#browser.send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** Replaces the text of the focused field, key by key. */
  async typeOver(text: string): Promise<void> {
    await this.press(CONTROL, 'a');
    for (const letter of text) await this.press(letter);
  }

  /** The text on the clipboard. Only a key press may read it. */
  async paste(): Promise<string> {
    await this.run(`
      const field = document.createElement('textarea');
      field.style.position = 'fixed';
      document.body.append(field);
      field.focus();`);
    await this.press(CONTROL, 'v');
    return String(
      await this.run(`
        const field = document.activeElement;
        field.remove();
        return field.value;`),
    );
  }
}
