import { expect, it } from 'vitest';
import { rules } from '../../verdict/diagnostics/registry.ts';
import { chineseTexts, chineseTextsToReview, englishTexts } from './product-texts.ts';
import { hasPlaceholdersOf } from './update-translations.ts';

// The translations that await review because their English text changed. `npm run translations`
// lists them.
const earlier = chineseTextsToReview();
const chinese = Object.entries(chineseTexts()).filter(([name, text]) => text !== earlier[name]);
const english = new Map(englishTexts().map(({ name, text }) => [name, text]));
const translated = chinese.flatMap(([name, translation]) => {
  const text = english.get(name);
  return text === undefined || translation === '' ? [] : [{ text, translation }];
});

it('translations have the placeholders of their text', () => {
  const wrong = translated.filter(({ text, translation }) => !hasPlaceholdersOf(text, translation));
  expect(wrong).toEqual([]);
});

it('translations end like their text: with a full stop, a question mark or neither', () => {
  const ends = (text: string): string | undefined => /(?:[.。？]|(?<!…)\?)(?=\**$)/.exec(text)?.[0];
  const same = new Map([
    ['.', '。'],
    ['?', '？'],
  ]);
  const wrong = translated.filter(
    ({ text, translation }) => same.get(ends(text) ?? '') !== ends(translation),
  );
  expect(wrong).toEqual([]);
});

it('extracts every text of every rule', () => {
  const extracted = new Set(english.values());
  const texts = rules.flatMap(({ title, says, why, remedy, remedies }) => [
    title,
    why,
    remedy,
    ...Object.values(says),
    ...Object.values(remedies ?? {}),
  ]);
  expect(texts.length).toBeGreaterThan(rules.length);
  expect(texts.filter((text) => text && !extracted.has(text.en))).toEqual([]);
});
