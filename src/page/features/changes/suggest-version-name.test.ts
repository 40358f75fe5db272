import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { suggestVersionName } from './suggest-version-name.ts';

const design = topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100').build();

function designAfter(...commands: Command[]): Topology {
  return commands.reduce((before, command) => {
    const result = applyCommand(before, command);
    if (!result.ok) throw new Error('refused');
    return result.topology;
  }, design);
}

describe('suggestVersionName', () => {
  it('names a single change', () => {
    const moved = designAfter({ type: 'move-host', host: 'host-m1', failureDomain: 'zone-b' });
    expect(suggestVersionName(design, moved, 'en')).toBe('Moved: host master-1');
    expect(suggestVersionName(design, moved, 'zh')).toBe('移动：主机 master-1');
  });

  it('counts several changes, without links that change with them', () => {
    const less = designAfter(
      { type: 'remove', ids: ['lb2', 'host-lb2'] },
      { type: 'rename', id: 'm1', name: 'queen' },
    );
    expect(suggestVersionName(design, less, 'en')).toBe('2 removed, 2 changed');
  });

  it('is empty if nothing changed', () => {
    expect(suggestVersionName(design, structuredClone(design), 'en')).toBe('');
  });

  it('counts shapes that were only moved on the canvas', () => {
    const move: Command = { type: 'set-layout', placements: { 'host-m1': { x: 1, y: 2 } } };
    // Compares two manual positions of the same host.
    const free = designAfter(move);
    const drawn = designAfter(move, { ...move, placements: { 'host-m1': { x: 300, y: 2 } } });
    expect(suggestVersionName(free, drawn, 'en')).toBe('1 moved on the canvas');
  });
});
