import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Duration } from './scenario/scenario-report.ts';

const text: Localized = { en: '{range} s' };

/**
 * Seconds as text: `2.6–3.6 s`, `15 s`, or `? s` if unknown. Rounded to a tenth, and to whole seconds
 * from ten on.
 */
export function durationText(duration: Duration | null): Message {
  if (duration === null) return message(text, { range: '?' });
  const { min, max } = duration;
  const [from, to] = [formatSeconds(min), formatSeconds(max)];
  const range = from === to ? from : `${from}–${to}`;
  return message(text, { range });
}

function formatSeconds(seconds: number): string {
  return String(seconds < 10 ? Math.round(seconds * 10) / 10 : Math.round(seconds));
}
