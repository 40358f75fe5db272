import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { commandLabel } from '../../design/commands/labels/describe-command.ts';
import { message, renderMessage } from '../../design/model/message.ts';
import type { Topology, Waiver } from '../../design/model/topology.ts';
import { removeWaiverCommand, waiveCommand } from './waive.ts';

const title = message({ en: 'Only one etcd member' });
const rule = 'etcd/single-member';
const all: Waiver = { rule, severity: 'off', reason: 'a lab' };
const one: Waiver = { ...all, element: 'etcd', reason: 'known' };
const other: Waiver = { ...all, element: 'other' };
const elsewhere: Waiver = { ...one, rule: 'lb/single-host' };

const withWaivers = (...waivers: Waiver[]): Topology =>
  topology()
    .stacked(1)
    .with((document) => document.checks.waivers.push(...waivers))
    .build();

function waiversAfter(before: Topology, command: Command): readonly Waiver[] {
  const result = applyCommand(before, command);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology.checks.waivers;
}

const afterWaiving = (before: Topology, waiver: Waiver): readonly Waiver[] =>
  waiversAfter(before, waiveCommand(before, waiver, title, []));
const afterRemoving = (before: Topology, waiver: Waiver): readonly Waiver[] =>
  waiversAfter(before, removeWaiverCommand(before, waiver, title));

describe('waiveCommand', () => {
  it('adds a waiver and leaves those of other elements and rules', () => {
    expect(afterWaiving(withWaivers(other, elsewhere), one)).toEqual([other, elsewhere, one]);
    expect(afterWaiving(withWaivers(all), one)).toEqual([all, one]);
  });

  it('replaces the waiver for the same element', () => {
    const graded: Waiver = { ...one, severity: 'info', reason: 'better known' };
    expect(afterWaiving(withWaivers(one, other), graded)).toEqual([other, graded]);
  });

  it('for a whole rule replaces all waivers of that rule', () => {
    expect(afterWaiving(withWaivers(one, other, elsewhere), all)).toEqual([elsewhere, all]);
  });

  it('narrows an edited waiver of the whole rule to one element', () => {
    const before = withWaivers(all, other);
    const command = waiveCommand(before, one, title, [], before.checks.waivers[0]);
    expect(waiversAfter(before, command)).toEqual([other, one]);
  });

  it('is refused without a reason', () => {
    const before = withWaivers();
    const command = waiveCommand(before, { ...one, reason: ' ' }, title, []);
    expect(applyCommand(before, command)).toMatchObject({ ok: false });
  });
});

describe('removeWaiverCommand', () => {
  it('removes one waiver', () => {
    expect(afterRemoving(withWaivers(all, one, elsewhere), one)).toEqual([all, elsewhere]);
    expect(afterRemoving(withWaivers(all, one, elsewhere), all)).toEqual([one, elsewhere]);
  });
});

describe('the undo step', () => {
  it.each([
    [
      waiveCommand(withWaivers(), one, title, []),
      'Waive “Only one etcd member”',
      '豁免“etcd 只有一个成员”',
    ],
    [
      waiveCommand(withWaivers(), { ...one, severity: 'info' }, title, []),
      'Change severity of “Only one etcd member”',
      '调整“etcd 只有一个成员”的严重程度',
    ],
    [
      removeWaiverCommand(withWaivers(one), one, title),
      'Remove waiver for “Only one etcd member”',
      '取消对“etcd 只有一个成员”的豁免',
    ],
  ])('names the rule: %#', (command, en, zh) => {
    const label = commandLabel(withWaivers(), command);
    expect([renderMessage(label, 'en'), renderMessage(label, 'zh')]).toEqual([en, zh]);
  });
});
