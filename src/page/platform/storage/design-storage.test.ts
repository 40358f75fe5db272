import { describe, expect, it } from 'vitest';
import { emptyTopology } from '../../../design/model/topology.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import { writeDocument } from '../../../design/persistence/write-document.ts';
import { planDesignInserts, repairDesignRecord } from './design-storage.ts';
import type { StoredDesign } from './stored-design.ts';

const design = (id: string, text = id): StoredDesign => ({ id, name: id, savedAt: 1, text });

describe('adding designs', () => {
  it('overwrites none: those with a taken id become copies, once each', () => {
    let next = 0;
    const newId = (): string => `new-${(next += 1)}`;
    const designs = [design('a'), design('b', 'other'), design('c'), design('c', 'twice')];
    const { puts, added } = planDesignInserts(designs, [design('a'), design('b')], newId);
    expect(puts.map(({ id, text }) => [id, text])).toEqual([
      ['new-1', 'other'],
      ['c', 'c'],
      ['new-2', 'twice'],
    ]);
    expect(added).toEqual({
      added: 1,
      copies: 2,
      known: 1,
      ids: ['a', 'new-1', 'c', 'new-2'],
    });
  });

  it('adds a design even if the same one is in the trash', () => {
    const trashed = { ...design('a'), trashedAt: 5 };
    const { puts } = planDesignInserts([design('a')], [trashed], () => 'new');
    expect(puts).toEqual([{ ...design('a'), id: 'new' }]);
  });

  it('recognises existing designs in any format, and their copies', () => {
    const inTrash = { ...design('a'), trashedAt: 5 };
    const copy = { ...design('a', serialiseForStorage(emptyTopology('a'))), id: 'new' };
    const again = design('a', writeDocument(emptyTopology('a')));
    const { puts, added } = planDesignInserts([again], [inTrash, copy], () => 'newer');
    expect([puts, added.known, added.ids]).toEqual([[], 1, ['new']]);
  });
});

describe('a stored record', () => {
  it('is unchanged if valid', () => {
    const sound = { ...design('a'), trashedAt: 7 };
    expect(repairDesignRecord(sound)).toEqual(sound);
  });

  it.each([null, 'text', 4, {}, { id: 3, name: null, savedAt: 'now', text: {}, trashedAt: NaN }])(
    'has empty fields if damaged: %s',
    (record) => {
      expect(repairDesignRecord(record)).toMatchObject({ name: '', savedAt: 0, text: '' });
      expect(repairDesignRecord(record).trashedAt).toBeUndefined();
    },
  );
});
