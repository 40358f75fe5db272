// @vitest-environment jsdom
import { beforeEach, describe, expect, it } from 'vitest';
import {
  removeUnsavedDesign,
  stashUnsavedDesign,
  unsavedDesigns,
  recoverDesign,
  watchUnsavedDesigns,
} from './unsaved-designs.ts';
import type { StoredDesign } from './stored-design.ts';

const design = (text: string, savedAt = 1): StoredDesign => ({
  id: 'a',
  name: text,
  savedAt,
  text,
});

describe('unsaved edits of a closed page', () => {
  const left = { key: 'own', design: design('left'), over: ['before', 'known'] };

  it('are saved if nothing is stored, or over a text that the page knew', () => {
    expect(recoverDesign(left, undefined)).toEqual(design('left'));
    expect(recoverDesign(left, { ...design('known'), trashedAt: 5 })).toEqual({
      ...design('left'),
      trashedAt: 5,
    });
  });

  it('are not saved twice', () => {
    expect(recoverDesign(left, design('left', 2))).toBeUndefined();
  });

  it('become a copy if another tab changed the design, however long ago', () => {
    expect(recoverDesign(left, design('theirs', 0))).toEqual({ ...design('left'), id: 'own' });
  });
});

describe('records of closed pages', () => {
  beforeEach(() => localStorage.clear());

  it('stay until they are removed, oldest first, without damaged ones', () => {
    const [old, young] = [design('old', 1), design('young', 2)];
    stashUnsavedDesign({ key: '1', design: young, over: ['x'] });
    stashUnsavedDesign({ key: '2', design: old, over: [] });
    localStorage.setItem('quorate.left.3', '{"id":');
    localStorage.setItem('quorate.left.4', '{}');
    localStorage.setItem('quorate.preferences', '{}');
    expect(unsavedDesigns()).toEqual([
      { key: '2', design: old, over: [] },
      { key: '1', design: young, over: ['x'] },
    ]);
    removeUnsavedDesign('2');
    expect(unsavedDesigns().map(({ key }) => key)).toEqual(['1']);
  });

  it('notify other tabs of unsaved edits, and when they are saved', () => {
    const heard: string[] = [];
    watchUnsavedDesigns(
      () => heard.push('left'),
      (id) => heard.push(`${id} written`),
    );
    const one = JSON.stringify(design('a'));
    const key = 'quorate.left.1';
    dispatchEvent(new StorageEvent('storage', { key, newValue: one }));
    dispatchEvent(new StorageEvent('storage', { key, oldValue: one, newValue: null }));
    dispatchEvent(new StorageEvent('storage', { key: 'other', oldValue: one, newValue: null }));
    expect(heard).toEqual(['left', `${design('a').id} written`]);
  });
});
