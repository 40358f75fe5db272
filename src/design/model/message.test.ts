import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  addTranslations,
  inLanguage,
  joinMessagesWith,
  message,
  renderMessage,
  verbatim,
} from './message.ts';

const text = { en: '{name} has {count}' };
addTranslations('zh', {
  '{name} has {count}': '{name} 有 {count} 个',
  '{count} {count|host|hosts} of {name}': '{name} 的 {count} 台主机',
  '{one}, then {next}': '{one}，再 {next}',
  'the zone': '可用区',
  'None [choice]': '不选',
});

describe('renderMessage', () => {
  it('fills placeholders in the requested language', () => {
    expect(renderMessage(message(text, { name: 'lb-1', count: 2 }), 'en')).toBe('lb-1 has 2');
    expect(renderMessage(message(text, { name: 'lb-1', count: 2 }), 'zh')).toBe('lb-1 有 2 个');
  });

  it('separates lists with the commas of the language', () => {
    const names = message(text, { name: ['lb-1', 'a, b'], count: 2 });
    expect(renderMessage(names, 'en')).toBe('lb-1, a, b has 2');
    expect(renderMessage(names, 'zh')).toBe('lb-1、a, b 有 2 个');
  });

  it('renders texts and messages inside a message in its language', () => {
    const lost = { en: '{count} {count|host|hosts} of {name}' };
    const then = { en: '{one}, then {next}' };
    const both = joinMessagesWith(then, [
      message(lost, { count: 1, name: '{next}' }),
      message(lost, { count: 2, name: { en: 'the zone' } }),
    ]);
    expect(renderMessage(both, 'en')).toBe('1 host of {next}, then 2 hosts of the zone');
    expect(renderMessage(both, 'zh')).toBe('{next} 的 1 台主机，再可用区的 2 台主机');
    expect(renderMessage(joinMessagesWith(then, []), 'en')).toBe('');
    expect(renderMessage(verbatim('{count}'), 'en')).toBe('{count}');
  });

  it('keeps placeholders without data, even with names of object properties', () => {
    expect(renderMessage(message(text), 'en')).toBe('{name} has {count}');
    const odd = { en: '{constructor} {toString}' };
    expect(renderMessage(message(odd, {}), 'en')).toBe('{constructor} {toString}');
  });

  it('uses singular and plural', () => {
    const locked = { en: 'Lock {count} {count|shape|shapes}' };
    const lock = (count: number): string => renderMessage(message(locked, { count }), 'en');
    expect([1, 2, 0].map(lock)).toEqual(['Lock 1 shape', 'Lock 2 shapes', 'Lock 0 shapes']);
    expect(renderMessage(message(locked), 'en')).toBe('Lock {count} {count|shape|shapes}');
  });

  it('puts placeholders into the text for one or several', () => {
    const row = { en: 'Apply {count|one row|{count} rows}' };
    const apply = (count: number): string => renderMessage(message(row, { count }), 'en');
    expect([1, 2].map(apply)).toEqual(['Apply one row', 'Apply 2 rows']);
  });

  it('never treats data as a template or replacement pattern', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string(), fc.constantFrom('{count}', '$&', '$1', "$'", '{name}', '$$')),
        (name) => {
          expect(renderMessage(message(text, { name, count: 1 }), 'en')).toBe(`${name} has 1`);
        },
      ),
    );
  });
});

describe('inLanguage', () => {
  it('distinguishes equal English texts, and falls back to English', () => {
    expect(inLanguage({ en: 'None', as: 'choice' }, 'zh')).toBe('不选');
    expect(inLanguage({ en: 'no such text' }, 'zh')).toBe('no such text');
    addTranslations('zh', { 'not translated yet': '' });
    expect(inLanguage({ en: 'not translated yet' }, 'zh')).toBe('not translated yet');
    expect(inLanguage({ en: 'the zone' }, 'en')).toBe('the zone');
  });
});
