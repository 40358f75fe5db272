import { localizedTexts, message, type Message } from '../../design/model/message.ts';

const texts = localizedTexts({
  notANumber: 'Enter a number.',
  outOfRange: 'Enter a number from {min} to {max}.',
  ambiguous: '{text} could mean {thousands} or {decimal}. Enter the number in one of these forms.',
});

export const numberNeeded = message(texts.notANumber);

export interface NumberLimits {
  /** The limits of the arrow keys. */
  readonly min?: number | undefined;
  readonly max?: number | undefined;
  readonly step?: number | undefined;
  /** Whether a typed number must also be between `min` and `max`. */
  readonly isBounded?: boolean;
}

/** `number` is null for an empty text. */
type TypedNumber =
  | { readonly number: number | null; readonly problem?: undefined }
  | { readonly number?: undefined; readonly problem: Message };

/**
 * Reads a typed number. A comma is a decimal point, unless it can mark thousands: `99,999` is a
 * percentage, but `1,500` milliseconds are refused. So is `1.000`, whose zeros suggest thousands.
 */
export function readTypedNumber(typed: string, limits: NumberLimits): TypedNumber {
  const { min = -Infinity, max = Infinity, step = 1, isBounded = false } = limits;
  const text = typed
    .normalize('NFKC')
    .replace('。', '.')
    .replace(max === 100 ? '%' : '', '')
    .trim();
  if (text === '') return { number: null };
  const decimal = text.replace(',', '.');
  const isNumber = /^[+-]?(\d+(?:\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(decimal);
  const number = Number(decimal);
  if (!isNumber || !Number.isFinite(number)) return { problem: numberNeeded };
  const isSmallFraction = step < 1 && max < 1000;
  if (
    !isSmallFraction &&
    /^[+-]?[1-9]\d{0,2}[,.]\d{3}$/.test(text) &&
    (text.includes(',') || text.endsWith('0'))
  ) {
    const readings = { text, thousands: text.replace(/[,.]/, ''), decimal: String(number) };
    return { problem: message(texts.ambiguous, readings) };
  }
  return isBounded && (number < min || number > max)
    ? { problem: message(texts.outOfRange, { min, max }) }
    : { number };
}

/** The text of `from` after an arrow key: one step, or ten with Shift. Undefined for other keys. */
export function steppedNumber(
  from: number,
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
  { min = -Infinity, max = Infinity, step = 1 }: NumberLimits,
): string | undefined {
  const direction = { ArrowUp: 1, ArrowDown: -1 }[key];
  if (direction === undefined) return undefined;
  const wanted = from + direction * step * (shiftKey ? 10 : 1);
  return String(Number(Math.max(min, Math.min(max, wanted)).toPrecision(12)));
}
