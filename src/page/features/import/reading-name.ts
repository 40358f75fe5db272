import type { Translate } from '../../../locales/text-table.ts';
import { texts } from './texts.ts';

/** How a shape was read: `master + etcd`. An unknown kind keeps its own name. */
export function readingName(reading: string, t: Translate<typeof texts>): string {
  return reading
    .split('+')
    .map((kind) => (isKnown(kind) ? t(`kind.${kind}`) : kind))
    .join(' + ');
}

function isKnown(kind: string): kind is keyof typeof texts.kind {
  return Object.hasOwn(texts.kind, kind);
}
