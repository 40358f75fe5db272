import { describe, expect, it } from 'vitest';
import { findActions, type ActionEntry } from './find-actions.ts';

const actionEntry = (
  id: ActionEntry['id'],
  group: ActionEntry['group'],
  label: string,
  other: string,
  enabled = true,
): ActionEntry => ({ id, group, label, otherLabels: [other], groupLabels: [group, '组'], enabled });

const entries = [
  actionEntry('undo', 'edit', 'Undo', '撤销', false),
  actionEntry('delete-selection', 'edit', 'Delete selection', '删除所选'),
  actionEntry('zoom-to-selection', 'view', 'Zoom to selection', '缩放到所选'),
  actionEntry('fit-view', 'view', 'Fit to view', '适应窗口'),
];
const foundIds = (query: string, recent: readonly string[] = []): string[] =>
  findActions(entries, query, recent).flatMap((group) =>
    group.entries.map((found) => found.entry.id),
  );

describe('findActions', () => {
  it('lists what is enabled by group, recently used ones first and only once', () => {
    expect(findActions(entries, '', ['fit-view', 'gone']).map(({ id }) => id)).toEqual([
      'recent',
      'edit',
      'view',
    ]);
    expect(foundIds('', ['fit-view'])).toEqual([
      'fit-view',
      'delete-selection',
      'zoom-to-selection',
    ]);
  });

  it('finds names of either language, and groups', () => {
    expect(foundIds('删除')).toEqual(['delete-selection']);
    expect(foundIds('zts')).toEqual(['zoom-to-selection']);
    expect(foundIds('view')).toEqual(['fit-view', 'zoom-to-selection']);
    expect(foundIds('nothing')).toEqual([]);
  });

  it('prefers recently used actions among equal matches', () => {
    expect(foundIds('selection')[0]).toBe('delete-selection');
    expect(foundIds('selection', ['zoom-to-selection'])[0]).toBe('zoom-to-selection');
  });

  it('lists disabled actions last', () => {
    expect(foundIds('und')).toEqual(['undo']);
    expect(findActions(entries, 'edit', [])[0]?.entries.map((found) => found.entry.id)).toEqual([
      'delete-selection',
      'undo',
    ]);
  });
});
