import { describe, expect, it } from 'vitest';
import { applyCommand } from '../commands/apply.ts';
import type { Command } from '../commands/command.ts';
import { templates } from '../model/templates/registry.ts';
import { emptyTopology, type Topology } from '../model/topology.ts';
import { EarlierTexts } from './earlier-texts.ts';
import { withLineEndsOf } from '../persistence/line-ends.ts';
import { mergeDesigns } from './merge-designs.ts';

const base = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
const [first = '', second = '', third = ''] = base.hosts.map(({ id }) => id);

function designAfter(...commands: Command[]): Topology {
  return commands.reduce((design, command) => {
    const result = applyCommand(design, command);
    if (!result.ok) throw new Error(result.reason.text.en);
    return result.topology;
  }, base);
}

const rename = (id: string, name: string): Command => ({ type: 'rename', id, name });
const remove = (id: string): Command => ({ type: 'remove', ids: [id] });
const setAddress = (id: string): Command => ({
  type: 'update-element',
  collection: 'hosts',
  id,
  patch: { addresses: ['10.9.9.9'] },
});
const moveBefore = (id: string, next: string): Command => ({
  type: 'reorder',
  id,
  next,
  side: 'before',
});
const addWorker = (host: string): Command => ({
  type: 'add-component',
  kind: 'worker',
  target: { host },
});
const patchCluster = (patch: Record<string, unknown>): Command => ({
  type: 'update-settings',
  part: 'cluster',
  patch,
});

describe('mergeDesigns', () => {
  it.each([
    ['two hosts', rename(first, 'a'), rename(second, 'b')],
    ['two properties of one host', rename(first, 'a'), setAddress(first)],
    ['two settings', patchCluster({ clusterName: 'a' }), patchCluster({ plannedNodes: 7 })],
    ['a removed and a changed host', remove(first), rename(second, 'b')],
    ['a new and a removed element', addWorker(second), remove(first)],
    ['an order and a name', moveBefore(third, first), rename(first, 'a')],
    ['the same change twice', rename(first, 'a'), rename(first, 'a')],
  ])('keeps both changes of %s', (_name, one, other) => {
    expect(mergeDesigns(base, designAfter(one), designAfter(other))).toEqual(
      designAfter(one, other),
    );
    expect(mergeDesigns(base, designAfter(other), designAfter(one))).toEqual(
      designAfter(one, other),
    );
  });

  it.each([
    ['one property', rename(first, 'a'), rename(first, 'b')],
    ['a host that is removed and changed', remove(first), setAddress(first)],
    ['a host that is removed and used', remove(first), addWorker(first)],
    ['two new elements with one id', addWorker(first), addWorker(second)],
    ['two orders', moveBefore(third, first), moveBefore(second, first)],
  ])('leaves %s to a person', (_name, one, other) => {
    expect(mergeDesigns(base, designAfter(one), designAfter(other))).toBeUndefined();
    expect(mergeDesigns(base, designAfter(other), designAfter(one))).toBeUndefined();
  });
});

describe('EarlierTexts', () => {
  const [a, b] = [emptyTopology('a'), emptyTopology('b')];
  const seen = (...texts: [Topology, string][]): EarlierTexts => {
    const earlier = new EarlierTexts();
    for (const [design, text] of texts) earlier.add(design, text);
    return earlier;
  };

  it('brings back a text with its comments', () => {
    expect(seen([a, 'a # why'], [b, 'b']).textFor(a, 'a')).toBe('a # why');
  });

  it('loses no newer comment or formatting', () => {
    expect(seen([a, 'a'], [b, 'b # new']).textFor(a, 'a # new')).toBe('a # new');
    expect(seen([a, 'a'], [b, 'b'], [b, '  b']).textFor(a, '  a')).toBe('  a');
  });
});

it('keeps the line ends of Windows, but does not choose between mixed ones', () => {
  expect(withLineEndsOf('a\r\nb\r\n', 'a\r\nc\n')).toBe('a\r\nc\r\n');
  expect(withLineEndsOf('a\r\nb\n', 'a\r\nc\n')).toBe('a\r\nc\n');
  expect(withLineEndsOf('', 'a\n')).toBe('a\n');
});
