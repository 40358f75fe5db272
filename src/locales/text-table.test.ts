import { expect, it } from 'vitest';
import { addTranslations } from '../design/model/message.ts';
import { translate, type TextTable } from './text-table.ts';

const texts = {
  title: 'A table of texts',
  rows: { one: '{count} {count|row|rows}', none: { en: 'None', as: 'rows' } },
} satisfies TextTable;

it('finds texts by their path, in the language', () => {
  addTranslations('zh', { 'A table of texts': '文本表', 'None [rows]': '没有行' });
  const [t, zh] = [translate(texts, 'en'), translate(texts, 'zh')];
  expect([t('title'), t('rows.one', { count: 1 }), t('rows.none')]).toEqual([
    'A table of texts',
    '1 row',
    'None',
  ]);
  expect([zh('title'), zh('rows.none')]).toEqual(['文本表', '没有行']);
});

it('returns the same function for a language, so that pages do not render again', () => {
  expect(translate(texts, 'en')).toBe(translate(texts, 'en'));
  expect(translate(texts, 'en')).not.toBe(translate(texts, 'zh'));
});
