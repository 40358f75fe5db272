import type { PlacesInFact } from '../facts.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import type { ConfigValue } from '../text/yaml-file.ts';

/** Returns the location of a host from its node labels. There is no standard label for racks. */
export function locationFromLabels(labels: ConfigValue | undefined): PlacesInFact {
  return locationFromLabelPairs(
    labels?.entries().map(([key, value]) => `${key}=${value.text() ?? ''}`),
  );
}

/** Returns the region, zone and rack from node labels in the form `key=value`. */
export function locationFromLabelPairs(labels: readonly string[] = []): PlacesInFact {
  const entries = labels.map((each) => each.split('='));
  const labelValue = (pattern: RegExp): string | undefined =>
    entries.find(([key = '']) => pattern.test(key))?.[1] || undefined;
  return omitUndefined({
    region: labelValue(/^(?:topology|failure-domain\.beta)\.kubernetes\.io\/region$/),
    zone: labelValue(/^(?:topology|failure-domain\.beta)\.kubernetes\.io\/zone$/),
    rack: labelValue(/(?:^|\/)rack$/),
  });
}
