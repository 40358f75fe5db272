import { expect, type CDPSession, type Locator, type Page } from '@playwright/test';

export type Point = readonly [x: number, y: number];

/** Real fingers on the screen, rather than what a mouse would do. */
export class Fingers {
  /** A touch belongs to the session that began it. */
  readonly #session: Promise<CDPSession>;

  constructor(page: Page) {
    this.#session = page.context().newCDPSession(page);
  }

  /** Each finger goes its way, all at once. */
  async move(...ways: readonly (readonly [from: Point, to: Point])[]): Promise<void> {
    const at = (part: number): Point[] =>
      ways.map(([[x, y], to]) => [x + (to[0] - x) * part, y + (to[1] - y) * part]);
    await this.follow(...[0, 0.25, 0.5, 0.75, 1].map(at));
  }

  /** Puts the fingers on each set of points in turn, then lifts them. A further point is a new finger. */
  async follow(...steps: readonly (readonly Point[])[]): Promise<void> {
    for (const [step, points] of steps.entries()) {
      const isMove = points.length === steps[step - 1]?.length;
      await this.#send(isMove ? 'touchMove' : 'touchStart', points);
    }
    await this.#send('touchEnd', []);
  }

  /** Presses until something is there. */
  async pressUntil(at: Point, there: Locator): Promise<void> {
    await this.#send('touchStart', [at]);
    await expect(there).toBeVisible();
    await this.#send('touchEnd', []);
  }

  async #send(
    type: 'touchStart' | 'touchMove' | 'touchEnd',
    points: readonly Point[],
  ): Promise<void> {
    const session = await this.#session;
    const touchPoints = points.map(([x, y], id) => ({ x, y, id }));
    await session.send('Input.dispatchTouchEvent', { type, touchPoints });
  }
}
