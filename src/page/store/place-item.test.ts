import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { addedElementId, commandForPaletteItem } from './place-item.ts';

describe('commandForPaletteItem', () => {
  it('puts a component on the host it is dropped on', () => {
    expect(
      commandForPaletteItem({ make: 'component', kind: 'etcd' }, { host: 'h', failureDomain: 'z' }),
    ).toEqual({ type: 'add-component', kind: 'etcd', target: { host: 'h' } });
  });

  it('creates a host for a component in a domain or on the empty canvas', () => {
    const item = { make: 'component', kind: 'worker' } as const;
    expect(commandForPaletteItem(item, { failureDomain: 'z' })).toEqual({
      type: 'add-component',
      kind: 'worker',
      target: { failureDomain: 'z' },
    });
    expect(commandForPaletteItem(item, {})).toEqual({
      type: 'add-component',
      kind: 'worker',
      target: {},
    });
  });

  it('never puts an endpoint into a domain', () => {
    expect(
      commandForPaletteItem({ make: 'endpoint', kind: 'vip' }, { failureDomain: 'z' }),
    ).toEqual({
      type: 'add-endpoint',
      kind: 'vip',
    });
  });

  it('nests a domain, and puts a host next to the target host', () => {
    expect(
      commandForPaletteItem({ make: 'failure-domain', kind: 'rack' }, { failureDomain: 'z' }),
    ).toEqual({
      type: 'add-failure-domain',
      kind: 'rack',
      parent: 'z',
    });
    expect(commandForPaletteItem({ make: 'host' }, { host: 'h', failureDomain: 'z' })).toEqual({
      type: 'add-host',
      failureDomain: 'z',
    });
  });
});

describe('addedElementId', () => {
  it('finds the component, not the host that came with it', () => {
    const before = topology().build();
    const after = topology().controlPlanes(1).build();
    expect(addedElementId(before, after, { make: 'component', kind: 'control-plane' })).toBe('m1');
    expect(addedElementId(before, before, { make: 'host' })).toBeUndefined();
  });
});
