import { ipFamily } from '../design/model/network/ip.ts';

/** One label of a DNS name. */
const dnsLabel = /[a-z\d](?:[\w-]*[a-z\d])?/gi;

/**
 * Replaces each name that spells out an IP address, such as `ip-10-50-0-10` or `node-fd00-1--10`, with
 * what `replace` returns for it. Its DNS suffix stays.
 * @param known the addresses of the design
 */
export function replaceSpelledAddresses(
  text: string,
  known: ReadonlySet<string>,
  replace: (name: string) => string,
): string {
  return text.replaceAll(dnsLabel, (name) => (spellsAddress(name, known) ? replace(name) : name));
}

export function spellsAddress(name: string, known: ReadonlySet<string> = new Set()): boolean {
  return spellsIpv4(name, known) || spellsIpv6(name);
}

/** Every four numbers in a row, also overlapping ones: `ec2-54-12-3-4` has two such rows. */
const fourNumbers = /(?<!\d)(?=(\d{1,3})[-_](\d{1,3})[-_](\d{1,3})[-_](\d{1,3})(?!\d))/g;
/** Four numbers that are padded to three digits, as in `node010050000010`. */
const twelveDigits = /(?<!\d)(\d{3})(\d{3})(\d{3})(\d{3})(?!\d)/g;

function spellsIpv4(name: string, known: ReadonlySet<string>): boolean {
  if (/^ip-[\da-f]{8}$/i.test(name)) return true;
  const isFromCloud = /^(?:ip|ec2)[-_]/i.test(name);
  return [...name.matchAll(fourNumbers), ...name.matchAll(twelveDigits)].some(([, ...digits]) => {
    const numbers = digits.map(Number);
    if (known.has(numbers.join('.'))) return true;
    // Small numbers count racks or slots, as in `esx-1-2-3-4`, and so does `07` in a date or a slot.
    const counts = numbers.every((each) => each < 10) || digits.some((each) => /^0\d$/.test(each));
    return numbers[0] !== 0 && numbers.every((each) => each <= 255) && (isFromCloud || !counts);
  });
}

/** Hex groups from the first one of a global, unique local or link-local address. */
const hexGroups =
  /(?<![\da-f])(?=((?:[23][\da-f]|f[cde])[\da-f]{2}(?:[-_]{1,2}[\da-f]{1,4}){1,7})(?![a-z\d]))/gi;

function spellsIpv6(name: string): boolean {
  return [...name.matchAll(hexGroups)].some(
    ([, groups = '']) => ipFamily(groups.replaceAll(/[-_]/g, ':')) !== undefined,
  );
}
