import type { Translate } from '../../../locales/text-table.ts';
import { texts } from './texts.ts';

/**
 * The display name of the kinds that an imported shape was recognised as: `Master + etcd member`.
 * An unknown kind is shown unchanged.
 */
export function importedKindLabel(reading: string, t: Translate<typeof texts>): string {
  return reading
    .split('+')
    .map((kind) => (hasKindLabel(kind) ? t(`kind.${kind}`) : kind))
    .join(' + ');
}

function hasKindLabel(kind: string): kind is keyof typeof texts.kind {
  return Object.hasOwn(texts.kind, kind);
}
