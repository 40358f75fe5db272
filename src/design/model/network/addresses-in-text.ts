import { ipFamily } from './ip.ts';

/**
 * Four or more numbers with dots, also mistyped or as `10.0.0.x`, or a short subnet such as
 * `10.20/16`. After “v”, “version” or “firmware” they are a version.
 */
const ipv4 =
  /(?<!\d\.?|\bv|(?:version|firmware|版本|固件)[:：]? ?)(?:\d{1,4}\.\d{1,4}(?:\.(?:\d{1,4}|[x*])){2,5}(?!\d)(?:\/\d{1,2}\b)?|(?:10|172|192)(?:\.\d{1,3}){1,2}\/\d{1,2}\b)/gi;

/** Groups of hex digits with colons. A time has this form too, so `isIpv6` decides. */
const colonGroups =
  /(?<![a-z\d])(?:[\da-f]{0,5}:){2,9}(?:[\da-f]{1,5}(?:\.\d{1,3}){0,3}|(?<=::))(?![a-z\d])(?:\/\d{1,3}\b)?/gi;

/** Whether a match of `colonGroups` is an IPv6 address, also a mistyped one, and no time or MAC. */
function isIpv6(text: string): boolean {
  const [address = ''] = text.split('/');
  if (!/\d/.test(address)) return false;
  return (
    ipFamily(address) !== undefined || address.includes('::') || /^[\da-f]{4}:.*:.*:/i.test(address)
  );
}

/** A word that can be a DNS name or a mistyped address. */
const dottedWord = /[a-z\d][\w.,-]*[a-z\d]/gi;

/**
 * Replaces each IP address and subnet in a text with what `replace` returns for it.
 * @param known further words in lower case that count as addresses, such as DNS names
 */
export function replaceAddressesInText(
  text: string,
  known: ReadonlySet<string>,
  replace: (address: string) => string,
): string {
  if (!/[.:,]/.test(text)) return text;
  const ifKnown = (word: string): string => (known.has(word.toLowerCase()) ? replace(word) : word);
  return text
    .replaceAll(colonGroups, (groups) => (isIpv6(groups) ? replace(groups) : groups))
    .replaceAll(ipv4, (address) => replace(address))
    .replaceAll(dottedWord, (word) =>
      known.has(word.toLowerCase()) ? replace(word) : word.split(',').map(ifKnown).join(','),
    );
}
