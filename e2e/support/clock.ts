/**
 * Lets the page and the built command run on `releasesReadOn`. With the real date, each design would
 * one day get the warning `control-plane/support-ended`.
 */
import type { BrowserContext } from '@playwright/test';
import { releasesReadOn } from '../../src/design/model/releases/kubernetes.ts';

/** One value for all pages of a test, so that a reload does not turn the clock back. */
const offset = Date.parse(`${releasesReadOn}T12:00:00Z`) - Date.now();

/** Shifts `Date`. It keeps running, because time limits in the page depend on it. */
function shiftDate(milliseconds: number): void {
  const realNow = Date.now;
  Date.now = () => realNow() + milliseconds;
  globalThis.Date = new Proxy(Date, {
    construct: (real, args, made) =>
      Reflect.construct(real, args.length > 0 ? args : [Date.now()], made),
  });
}

/** Playwright's own clock would also replace the page's timers and `requestIdleCallback`. */
export async function shiftClock(context: BrowserContext): Promise<void> {
  await context.addInitScript(shiftDate, offset);
}

const preload = `if (/quorate(\\.js)?$/.test(process.argv[1])) (${String(shiftDate)})(${offset});`;

/** Environment variables that shift the clock of `quorate`, but not that of npm. */
export const shiftedClockVariables = {
  NODE_OPTIONS:
    `${process.env['NODE_OPTIONS'] ?? ''} --import=data:text/javascript,${encodeURIComponent(preload)}`.trim(),
};
