import type { PaletteChoice } from '../../store/session-store.ts';

export interface PaletteGroup {
  /** Text key under `groups`. */
  readonly id: 'control-plane' | 'places' | 'endpoints' | 'more';
  readonly items: readonly PaletteChoice[];
}

const paletteGroups: readonly PaletteGroup[] = [
  {
    id: 'control-plane',
    items: [
      { make: 'component', kind: 'load-balancer' },
      { make: 'component', kind: 'control-plane' },
      { make: 'component', kind: 'etcd' },
      { make: 'component', kind: 'worker' },
    ],
  },
  {
    id: 'places',
    items: [
      { make: 'failure-domain', kind: 'zone' },
      { make: 'failure-domain', kind: 'rack' },
      { make: 'failure-domain', kind: 'hypervisor' },
      { make: 'note' },
    ],
  },
  { id: 'endpoints', items: [{ make: 'endpoint', kind: 'vip' }, { make: 'service' }] },
];

/** Shown after a click on “More”. */
const rareGroup: PaletteGroup = {
  id: 'more',
  items: [
    { make: 'host' },
    { make: 'failure-domain', kind: 'region' },
    { make: 'failure-domain', kind: 'power' },
    { make: 'failure-domain', kind: 'switch' },
  ],
};

/**
 * The groups that the palette shows. The strip on a narrow screen has room for seven entries and
 * “More”, so the note, the API address and the service are under “More” there.
 */
export function shownPaletteGroups(showsMore: boolean, isStrip: boolean): readonly PaletteGroup[] {
  if (showsMore) return [...paletteGroups, rareGroup];
  if (!isStrip) return paletteGroups;
  return paletteGroups
    .filter(({ id }) => id !== 'endpoints')
    .map(({ id, items }) => ({ id, items: items.filter(({ make }) => make !== 'note') }));
}
