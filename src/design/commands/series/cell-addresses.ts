import { ipFamily, parseCidr } from '../../model/network/ip.ts';
import { memoizeByText } from '../../model/utils/memoize.ts';
import { asciiAddress } from '../../model/network/ascii-address.ts';

/**
 * Splits a cell with several addresses. The prefix length or the network mask of a host address is
 * removed, as in `10.0.0.1/24` and `10.0.0.1 255.255.255.0`.
 */
export const addressesInCell = memoizeByText((cell): readonly string[] => {
  const parts = asciiAddress(cell)
    .replace(/ ?\/ ?/g, '/')
    .split(/[\s,;，；、]+/)
    .filter((part) => part !== '');
  const plain = parts.flatMap((part) => {
    const network = parseCidr(part);
    if (network !== undefined) {
      return network.text === part ? part : part.slice(0, part.indexOf('/'));
    }
    const pair = part.split('/');
    return pair.every((each) => ipFamily(each) !== undefined) ? pair : part;
  });
  return plain.length > 1 ? plain.filter((part) => !isNetmask(part)) : plain;
});

function isNetmask(text: string): boolean {
  return /^255(?:\.(?:255|254|252|248|240|224|192|128|0)){3}$/.test(text);
}
