import { describe, expect, it } from 'vitest';
import { productTexts, type ProductText } from './product-texts.ts';
import { lengths, wordings, type Wording } from './wording.ts';

const texts = productTexts();

/** A wording rule. It returns the offending part of a text, or undefined. */
type Rule = (text: string) => string | undefined;

const ruleFromPattern =
  (pattern: RegExp): Rule =>
  (text) =>
    pattern.exec(text)?.[0];

/** Lists the texts that break a rule, with their files. */
function violationsOf(rule: Rule, among: readonly ProductText[]): string[] {
  return among.flatMap(({ file, key, text }) => {
    const part = rule(withoutCode(text));
    return part === undefined ? [] : [`${file} ${key}: “${part}” in “${text}”`];
  });
}

/** Removes code spans, to which the wording rules do not apply. */
function withoutCode(text: string): string {
  return text.replace(/`[^`]*`/g, '`');
}

function bannedWordsRule({ not, except = [] }: Wording, isWord: boolean): Rule {
  const edge = isWord ? '\\b' : '';
  const pattern = new RegExp(`${edge}(?:${not.join('|')})${edge}`, 'i');
  return (text) => {
    const rest = except.reduce((left, phrase) => left.replaceAll(phrase, ''), text);
    return pattern.exec(rest.replace(/\{\w+\}/g, '{}'))?.[0];
  };
}

describe('English texts', () => {
  const english = texts.filter(({ language }) => language === 'en');

  it.each(wordings.en.map((each) => [each.say, each] as const))('say: %s', (_, wording) => {
    expect(violationsOf(bannedWordsRule(wording, true), english)).toEqual([]);
  });

  it.each(lengths.map((each) => [each.what, each] as const))('are short: %s', (_, limit) => {
    const { file, key, most } = limit;
    const those = english.filter((each) => file.test(each.file) && key.test(each.key));
    expect(those).not.toEqual([]);
    expect(
      violationsOf((text) => (text.length > most ? `${text.length}` : undefined), those),
    ).toEqual([]);
  });

  it('have curly quotes', () => {
    const plain = 'only the plain ASCII characters " , and : here';
    expect(
      violationsOf((text) => ruleFromPattern(/["']/)(text.replace(plain, '')), english),
    ).toEqual([]);
  });

  it('have no space before a percent sign', () => {
    expect(violationsOf(ruleFromPattern(/[\d}] %/), english)).toEqual([]);
  });
});

describe('Chinese texts', () => {
  const chinese = texts.filter(({ language }) => language === 'zh');

  it.each(wordings.zh.map((each) => [each.say, each] as const))('say: %s', (_, wording) => {
    expect(violationsOf(bannedWordsRule(wording, false), chinese)).toEqual([]);
  });

  it('say master and 工作节点', () => {
    const allowed = [
      // Verdicts and drawings in users' pages keep their words.
      'Each worker reaches the masters through its own proxy',
      'the workers reach the API only through',
      'the workers connect through “{name}” rather than',
      // These quote a word that the user types.
      'Quorate found no hosts with roles',
      'Which role does each value stand for?',
      'override how a shape is interpreted',
    ];
    const others = chinese.filter(({ key }) => !allowed.some((start) => key.startsWith(start)));
    const otherWord = /\bMaster\b|(?<!Web |\{)\b[Ww]orker\b(?!-)/;
    expect(violationsOf(ruleFromPattern(otherWord), others)).toEqual([]);
  });

  it('have a space between Chinese and Latin letters, digits or placeholders', () => {
    // Placeholders need spaces too, which rendering drops around Chinese values. `{refusal}` is
    // exempt, because it starts with a comma.
    const missing =
      /[\u4e00-\u9fff](?:[A-Za-z0-9]|\{+(?!refusal)\w)|(?:[A-Za-z0-9%]|\w\}+)[\u4e00-\u9fff]/;
    expect(violationsOf(ruleFromPattern(missing), chinese)).toEqual([]);
  });

  it('have no space between two Chinese characters or next to punctuation', () => {
    const needless = /[\u4e00-\u9fff] [\u4e00-\u9fff]|[，。：；、（）？！] | [，。：；、（）？！]/;
    expect(violationsOf(ruleFromPattern(needless), chinese)).toEqual([]);
  });

  it('have Chinese punctuation and quotes', () => {
    const latin = /[\u4e00-\u9fff][,.;:!?()]|[,;:!?()][\u4e00-\u9fff]|["']/;
    expect(violationsOf(ruleFromPattern(latin), chinese)).toEqual([]);
  });
});
