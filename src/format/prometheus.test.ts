import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { awkwardText } from '../testing/generators/awkward-text.ts';
import { promqlString, escapeRe2, escapeGoTemplate } from './prometheus.ts';
import { configText } from './text.ts';

/**
 * Reads Go's text/template as far as the printer uses it: text, and actions that print a string.
 */
function renderGoTemplate(template: string): string {
  const actions = template.replaceAll('{{"{"}}', '\u0000');
  if (actions.includes('{{')) throw new Error('an action');
  return actions.replaceAll('\u0000', '{');
}

describe('text in alert rules', () => {
  it('renders unchanged, whatever it contains', async () => {
    await fc.assert(
      fc.property(awkwardText(), (text) => {
        expect(renderGoTemplate(escapeGoTemplate(text))).toBe(configText(text));
        expect(escapeGoTemplate(text).endsWith('{')).toBe(false);
      }),
    );
    expect(escapeGoTemplate('{{ query "up" }}')).toBe('{{"{"}}{{"{"}} query "up" }}');
  });

  it('is a single PromQL string', async () => {
    expect(promqlString('a"b\\c\nd')).toBe(String.raw`"a\"b\\c d"`);
    await fc.assert(
      fc.property(awkwardText(), (text) => {
        expect(promqlString(text)).toMatch(/^"(?:[^"\\\n]|\\["\\])*"$/u);
      }),
    );
  });

  it('is a regular expression that matches only itself', async () => {
    expect(escapeRe2('[fd00::1]:2379')).toBe(String.raw`\[fd00::1\]:2379`);
    await fc.assert(
      fc.property(awkwardText(), (text) => {
        expect(new RegExp(`^(?:${escapeRe2(text)})$`).test(text)).toBe(true);
      }),
    );
  });
});
