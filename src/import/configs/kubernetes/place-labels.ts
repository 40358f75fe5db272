import type { HostFact } from '../facts.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import type { ConfigValue } from '../text/yaml-file.ts';

/** Returns the location of a host from its node labels. There is no standard label for racks. */
export function placeLabels(
  labels: ConfigValue | undefined,
): Pick<HostFact, 'region' | 'zone' | 'rack'> {
  const entries = labels?.entries() ?? [];
  const label = (pattern: RegExp): string | undefined =>
    entries.find(([key]) => pattern.test(key))?.[1].text();
  return omitUndefined({
    region: label(/^(?:topology|failure-domain\.beta)\.kubernetes\.io\/region$/),
    zone: label(/^(?:topology|failure-domain\.beta)\.kubernetes\.io\/zone$/),
    rack: label(/(?:^|\/)rack$/),
  });
}
