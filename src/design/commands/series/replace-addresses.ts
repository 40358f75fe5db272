import { message } from '../../model/message.ts';
import { canonicalIp } from '../../model/network/ip.ts';
import { topologySchema } from '../../model/topology.ts';
import type { CommandDefinition } from '../definition.ts';
import { parseOrRefuse } from '../support/patch-elements.ts';
import { mapDesignTexts, type TextPath } from './design-texts.ts';

/** An IPv4 or IPv6 address that is not part of a longer one. */
const wholeAddress =
  /(?<!\d\.?)\d{1,3}(?:\.\d{1,3}){3}(?!\.?\d)|(?<!\w)[\da-f]{1,4}(?::[\da-f]{0,4}){1,6}:[\da-f]{1,4}(?!\w)/gi;

/** Keeps the texts true when addresses move. A note would otherwise name another cluster's VIP. */
export const replaceAddresses: CommandDefinition<'replace-addresses'> = {
  apply(topology, { pairs }) {
    const next = new Map(pairs);
    let isChanged = false;
    const edited = mapDesignTexts(topology, (text, path) => {
      if (!isFreeText(path)) return text;
      const after = text.replace(wholeAddress, (each) => next.get(canonicalIp(each) ?? '') ?? each);
      isChanged ||= after !== text;
      return after;
    });
    return isChanged ? parseOrRefuse(topologySchema, edited) : topology;
  },
  label: () => message({ en: 'Change a note' }),
};

/** Whether a text is only for readers. Settings and node names are not: they configure the cluster. */
function isFreeText(path: TextPath): boolean {
  const [part, key] = [String(path[0]), String(path.at(-1))];
  return key === 'name'
    ? ['metadata', 'failureDomains', 'endpoints', 'scenarios'].includes(part)
    : ['text', 'description', 'reason'].includes(key);
}
