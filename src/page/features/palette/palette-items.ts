import type { PaletteItem } from '../../store/session-store.ts';

export interface PaletteGroup {
  /** Text key under `groups`. */
  readonly id: 'machines' | 'control-plane' | 'endpoints';
  readonly items: readonly PaletteItem[];
  /** Shown after a click on “More”. */
  readonly more?: readonly PaletteItem[];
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
    id: 'machines',
    items: [{ make: 'host' }, { make: 'failure-domain', kind: 'zone' }],
    more: [
      { make: 'failure-domain', kind: 'region' },
      { make: 'failure-domain', kind: 'rack' },
      { make: 'failure-domain', kind: 'hypervisor' },
      { make: 'failure-domain', kind: 'power' },
      { make: 'failure-domain', kind: 'switch' },
    ],
  },
  {
    id: 'endpoints',
    items: [{ make: 'endpoint', kind: 'vip' }],
    more: [
      { make: 'endpoint', kind: 'kube-vip' },
      { make: 'endpoint', kind: 'node-proxy' },
      { make: 'endpoint', kind: 'external-lb' },
      { make: 'endpoint', kind: 'cloud-lb' },
      { make: 'endpoint', kind: 'dns' },
      { make: 'endpoint', kind: 'direct' },
    ],
  },
];
