import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { parseAddressRange } from '../../design/model/network/address-range.ts';
import { ipFamily, parseCidr } from '../../design/model/network/ip.ts';
import type { Property } from '../../design/model/properties/registry.ts';
import { mirrorUrl } from '../../design/site/package-source.ts';
import { parseNoProxyEntry, proxyUrl } from '../../design/site/proxy.ts';
import { parseRegistryMirror } from '../../design/site/registry-mirrors.ts';
import { normalizeImageRegistry } from '../../format/image-name.ts';

const texts = localizedTexts({
  notAnAddress: '{value} is not an IP address.',
  notACidr: '{value} is not a valid network. Use CIDR notation, such as 10.0.0.0/16.',
  notAnAddressOrCidr:
    '{value} is not a valid IP address or network. Use the form 10.0.9.5 or 10.0.9.0/28.',
  notARange: '{value} is not a range. Use a network, or two addresses joined by a dash.',
  notValid: 'This value cannot be used in the bundle. Use the form {example}, without a password.',
});

const formats = {
  address: { accepts: (text: string) => ipFamily(text) !== undefined, error: texts.notAnAddress },
  network: { accepts: parseCidr, error: texts.notACidr },
  'address-or-network': {
    accepts: (text: string) => ipFamily(text) !== undefined || parseCidr(text) !== undefined,
    error: texts.notAnAddressOrCidr,
  },
  range: { accepts: parseAddressRange, error: texts.notARange },
  url: { accepts: mirrorUrl, error: texts.notValid },
  registry: { accepts: normalizeImageRegistry, error: texts.notValid },
  mirror: { accepts: parseRegistryMirror, error: texts.notValid },
  proxy: { accepts: proxyUrl, error: texts.notValid },
  exception: { accepts: parseNoProxyEntry, error: texts.notValid },
} as const;

/**
 * The error of the first of `values` that does not have the property's format. Fields refuse such a
 * value, but an imported design can hold one.
 */
export function formatErrorOf(
  { format, example = '' }: Pick<Property, 'format' | 'example'> = {},
  ...values: readonly string[]
): Message | undefined {
  if (format === undefined) return undefined;
  const { accepts, error } = formats[format];
  const value = values.find((each) => each !== '' && !accepts(each));
  return value === undefined ? undefined : message(error, { value, example });
}
