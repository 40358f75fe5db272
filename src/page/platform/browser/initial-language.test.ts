import { expect, it } from 'vitest';
import { initialLanguage } from './initial-language.ts';

it('starts in the chosen language, or the first one of the browser that is known', () => {
  expect(initialLanguage('en', ['zh-CN'])).toBe('en');
  expect(initialLanguage(null, ['fr', 'zh-Hans-CN', 'en'])).toBe('zh');
  expect(initialLanguage(null, ['fr'])).toBe('en');
});
