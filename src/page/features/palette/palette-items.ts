import type { PaletteChoice } from '../../store/session-store.ts';

export interface PaletteGroup {
  /** Text key under `groups`. */
  readonly id: 'control-plane' | 'places' | 'endpoints' | 'more';
  readonly items: readonly PaletteChoice[];
}

export const paletteGroups: readonly PaletteGroup[] = [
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
  { id: 'endpoints', items: [{ make: 'endpoint', kind: 'vip' }] },
];

/** Shown after a click on “More”. */
export const rareGroup: PaletteGroup = {
  id: 'more',
  items: [
    { make: 'host' },
    { make: 'failure-domain', kind: 'region' },
    { make: 'failure-domain', kind: 'power' },
    { make: 'failure-domain', kind: 'switch' },
  ],
};
