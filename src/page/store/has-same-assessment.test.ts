import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { topology } from '../../testing/topology-builder.ts';
import { hasSameAssessment } from './has-same-assessment.ts';

const design = topology().zones(2).stacked(3).build();

function edited(command: Command): typeof design {
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(`${command.type} was refused`);
  return result.topology;
}

describe('hasSameAssessment', () => {
  it.each<[string, Command]>([
    ['a shape is dragged', { type: 'set-layout', placements: { 'host-m1': { x: 9, y: 9 } } }],
    ['a scenario is saved', { type: 'add-scenario', name: 'One', steps: [] }],
  ])('is true if %s', (_, command) => {
    expect(edited(command)).not.toBe(design);
    expect(hasSameAssessment(design, edited(command))).toBe(true);
  });

  it.each<[string, Command]>([
    [
      'a host moves to another zone',
      { type: 'move-host', host: 'host-m1', failureDomain: 'zone-b' },
    ],
    ['a name changes', { type: 'rename', id: 'host-m1', name: 'other' }],
    [
      'something is waived',
      {
        type: 'update-settings',
        part: 'checks',
        patch: { waivers: [{ rule: 'etcd/two-zones', severity: 'off', reason: 'known' }] },
      },
    ],
  ])('is false if %s', (_, command) => {
    expect(hasSameAssessment(design, edited(command))).toBe(false);
  });

  it('is false if a note with a misspelt key is deleted', () => {
    const notes = [{ id: 'note-1', text: 'On loan', onn: 'host-m1' }];
    expect(hasSameAssessment({ ...design, notes }, design)).toBe(false);
  });
});
