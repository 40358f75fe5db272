import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../../../design/commands/apply.ts';
import type { Command } from '../../../../design/commands/command.ts';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { createCachedLayouter } from './keep-layout.ts';

const design = topology().zones(2).stacked(3).loadBalancers(1).vip('10.0.0.100').build();

function layoutsBeforeAndAfter(command: Command) {
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error('refused');
  const layouter = createCachedLayouter();
  const before = layouter(indexTopology(design));
  const index = indexTopology(result.topology);
  return { before, after: layouter(index), afresh: layoutTopology(index) };
}

describe('the layout between edits', () => {
  it('keeps its object after an edit that moves nothing', () => {
    const { before, after, afresh } = layoutsBeforeAndAfter({
      type: 'rename',
      id: 'host-m1',
      name: 'a',
    });
    expect(after).toBe(before);
    expect(after).toEqual(afresh);
  });

  it.each<Command>([
    { type: 'set-layout', placements: { 'zone-a': { x: 900, y: 300 } } },
    { type: 'move-host', host: 'host-m1', failureDomain: 'zone-b' },
    { type: 'move-component', component: 'e1', target: { host: 'host-lb1' } },
    { type: 'remove', ids: ['lb1'] },
  ])('updates after $type', (command) => {
    const { before, after, afresh } = layoutsBeforeAndAfter(command);
    expect(after).toEqual(afresh);
    expect(after).not.toEqual(before);
  });
});
