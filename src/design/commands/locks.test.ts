import { describe, expect, it } from 'vitest';
import { indexTopology } from '../graph/topology-index.ts';
import { layoutTopology } from '../layout/layout-topology.ts';
import type { Topology } from '../model/topology.ts';
import { removeCommand } from '../../page/store/membership.ts';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from './apply.ts';
import { planLock } from './arrange-shapes.ts';
import type { Command } from './command.ts';
import { planSpread } from './spread-hosts.ts';

function locked(design: Topology, ...ids: string[]): Topology {
  const index = indexTopology(design);
  const command = planLock(index, layoutTopology(index), ids);
  const result = command && applyCommand(design, command);
  if (result?.ok !== true) throw new Error('not locked');
  return result.topology;
}

const design = locked(topology().zones(2).stacked(3).loadBalancers(2).build(), 'host-m1');

describe('a locked element', () => {
  it.each<[string, Command]>([
    ['is not deleted', { type: 'remove', ids: ['host-m1'] }],
    ['is not deleted among others', { type: 'remove', ids: ['host-m2', 'host-m1'] }],
    ['does not lose its container', { type: 'remove', ids: ['zone-a'] }],
    ['goes into no other', { type: 'move-host', host: 'host-m1', failureDomain: 'zone-b' }],
    [
      'nor by its properties',
      {
        type: 'update-element',
        collection: 'hosts',
        id: 'host-m1',
        patch: { failureDomain: 'zone-b' },
      },
    ],
    ['is not placed anew', { type: 'set-layout', placements: { 'host-m1': null } }],
  ])('%s', (_, command) => {
    const result = applyCommand(design, command);
    expect(result).toMatchObject({ ok: false, reason: { data: { name: 'master-1' } } });
  });

  it('can be renamed, receive other elements, and be unlocked', () => {
    const commands: Command[] = [
      { type: 'rename', id: 'host-m1', name: 'first' },
      { type: 'remove', ids: ['e1'] },
      { type: 'set-layout', placements: { 'host-m1': { x: 400, y: 400 } } },
    ];
    expect(commands.map((command) => applyCommand(design, command).ok)).toEqual([true, true, true]);
  });

  it('stays when it is deleted with others, and so does its parent', () => {
    const result = applyCommand(
      design,
      removeCommand(design, ['zone-a', 'host-m1', 'host-m2', 'host-lb1']),
    );
    expect(result.ok && result.topology.hosts.map(({ name }) => name)).toEqual([
      'master-1',
      'master-3',
      'lb-2',
    ]);
    expect(result.ok && result.topology.failureDomains).toHaveLength(2);
  });

  it('is not moved when hosts are spread across zones', () => {
    const crowded = locked(
      topology()
        .zones(2)
        .controlPlanes(4, { in: ['zone-a'] })
        .build(),
      'host-m3',
      'host-m4',
    );
    const command = planSpread(indexTopology(crowded), ['m1', 'm2', 'm3', 'm4']);
    expect(command).toMatchObject({ commands: [{ host: 'host-m1' }, { host: 'host-m2' }] });
  });
});
