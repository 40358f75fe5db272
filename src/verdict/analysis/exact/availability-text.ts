import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../../design/model/message.ts';
import { minutesPerYear, type OwnDowntime } from './analysis.ts';

/** The smallest unavailability that is shown, 0.03 seconds a year. Smaller ones are meaningless. */
const leastShown = 1e-9;

/** Minutes per year below which downtimes do not differ noticeably: 0.1 seconds. */
export const leastDowntime = 0.1 / 60;

const units = localizedTexts({
  days: '{number} days/year',
  minutes: '{number} min/year',
  seconds: '{number} s/year',
  less: 'less than 0.1 s/year',
});

const percentText: Localized = { en: '{number}%' };
const moreThanText: Localized = { en: 'more than {number}%' };
const bothText: Localized = { en: '{percent}% ≈ {time}' };

/**
 * Formats an availability in per cent, with all its leading nines and `digits` further digits:
 * `99.99945` for an unavailability of 5.5e-6. Never rounds up to 100 or down to 0, which mean
 * "cannot fail" and "never up". Returns `null` if there are more nines than are credible.
 */
export function availabilityPercent(unavailability: number, digits = 2): string | null {
  const u = Math.min(1, Math.max(0, unavailability));
  if (u === 0) return '100';
  if (u === 1) return '0';
  if (u < leastShown) return null;
  const smaller = Math.min(u, 1 - u) * 100;
  const decimals = Math.max(0, digits - 1 - Math.floor(Math.log10(smaller) + 1e-9));
  // Computed in units of the last decimal place, so that 100 minus a tiny number keeps its digits.
  const unit = 10 ** decimals;
  const parts = BigInt(Math.round(smaller * unit));
  const whole = 100n * BigInt(unit);
  const shown = u <= 0.5 ? whole - parts : parts;
  const text = shown.toString().padStart(decimals + 1, '0');
  return decimals === 0 ? text : `${text.slice(0, -decimals)}.${text.slice(-decimals)}`;
}

/** Formats an availability, such as `99.982%`. See {@link availabilityPercent}. */
export function availabilityText(unavailability: number, digits = 2): Message {
  const number = availabilityPercent(unavailability, digits);
  return number === null
    ? message(moreThanText, { number: '99.9999999' })
    : message(percentText, { number });
}

/** Formats a downtime per year in days, minutes or seconds. */
export function downtimeText(minutes: number, digits = 2): Message {
  if (minutes === 0) return message(units.minutes, { number: 0 });
  if (minutes < leastDowntime) return message(units.less);
  if (minutes < 0.995)
    return message(units.seconds, { number: roundToDigits(minutes * 60, digits) });
  if (minutes < 2880) return message(units.minutes, { number: roundToDigits(minutes, digits) });
  return message(units.days, { number: roundToDigits(minutes / 1440, digits) });
}

const unmeasured: Localized = { en: 'downtime not measured' };

/**
 * Formats the downtime as `2.3 min/year`, or as “downtime not measured” if it rests on SLAs or
 * guesses.
 */
export function ownDowntimeText(own: OwnDowntime): Message {
  return own.isMeasured
    ? withPartialOutageNote(downtimeText(own.minutesPerYear), own)
    : message(unmeasured);
}

const partial: Localized = { en: '{downtime}, counting partial outages as full downtime' };

/**
 * Appends “counting partial outages in full” if that applies. It explains why a TCP health check
 * raises the downtime from a minute to hours.
 */
export function withPartialOutageNote(downtime: Message, own: OwnDowntime): Message {
  return own.isMeasured && own.countsPartial ? message(partial, { downtime }) : downtime;
}

const rough = localizedTexts({
  none: 'Under 1 minute of downtime a year',
  minutes: 'About {count} {count|minute|minutes} of downtime a year',
  hours: 'About {count} {count|hour|hours} of downtime a year',
  days: 'About {count} {count|day|days} of downtime a year',
  unmeasured: 'Downtime not measured',
});

/** Formats the downtime per year in round numbers: `About 1 hour down a year`. */
export function roughDowntime({ minutesPerYear: minutes, isMeasured }: OwnDowntime): Message {
  if (!isMeasured) return message(rough.unmeasured);
  if (minutes < 1) return message(rough.none);
  if (minutes < 50) return message(rough.minutes, { count: Math.round(minutes) });
  if (minutes < 2880) return message(rough.hours, { count: Math.round(minutes / 60) });
  return message(rough.days, { count: Math.round(minutes / 1440) });
}

/** Formats an unavailability as `99.982% ≈ 95 min/year`. */
export function availabilityAndDowntime(unavailability: number): Message {
  const percent = availabilityPercent(unavailability);
  const time = downtimeText(unavailability * minutesPerYear);
  if (percent === null) return time;
  return message(bothText, { percent, time });
}

/** Formats a share, such as `34%` or `2.5%`. Only exact values appear as 0 or 100. */
export function percentageText(share: number): string {
  if (share < 0) return `−${percentageText(-share)}`;
  const percent = share * 100;
  if (percent > 0 && percent < 0.1) return '< 0.1%';
  if (percent > 99.9 && percent < 100) return '> 99.9%';
  const number =
    percent === 0
      ? '0'
      : percent < 9.95 || percent > 99
        ? withOneDecimal(percent)
        : percent.toFixed(0);
  return `${number}%`;
}

function withOneDecimal(percent: number): string {
  return percent === 100 ? '100' : percent.toFixed(1);
}

/** Rounds to a number of digits, but never rounds off digits before the decimal point. */
function roundToDigits(number: number, digits: number): string {
  const before = Math.floor(Math.log10(number) + 1e-9) + 1;
  const text = number.toFixed(Math.max(0, Math.min(digits - before, digits - 1)));
  // Drop a decimal if rounding adds a digit: 9.96 with two digits is `10`, not `10.0`.
  return Number(text) >= 10 ** before && before > 0 && before < digits
    ? number.toFixed(digits - before - 1)
    : text;
}

/** Converts a probability to per cent for an input field, and rounds off floating-point noise. */
export function toPercent(availability: number): number {
  return Number((availability * 100).toPrecision(12));
}

export function fromPercent(percent: number): number {
  return Number((percent / 100).toPrecision(15));
}
