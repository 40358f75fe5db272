import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Rule } from '../../src/verdict/diagnostics/rule.ts';
import {
  addTranslations,
  inLanguage,
  languages,
  renderOnPage,
  type Language,
  type Localized,
  type Message,
  type Translations,
} from '../../src/design/model/message.ts';
import { textsByKey, type TextKey } from '../../src/locales/text-table.ts';
import { actionTexts } from '../../src/page/platform/react/action-texts.ts';
import { shortcutTexts } from '../../src/page/app/keyboard/shortcut-texts.ts';
import { texts as app } from '../../src/page/app/texts.ts';
import { texts as analysis } from '../../src/page/features/analysis/texts.ts';
import { texts as canvas } from '../../src/page/features/canvas/texts.ts';
import { texts as changes } from '../../src/page/features/changes/texts.ts';
import { texts as commandPalette } from '../../src/page/features/command-palette/texts.ts';
import { texts as files } from '../../src/page/features/files/texts.ts';
import { texts as mermaid } from '../../src/page/features/mermaid/texts.ts';
import { texts as exports } from '../../src/page/features/export/texts.ts';
import { texts as help } from '../../src/page/features/help/texts.ts';
import { texts as imports } from '../../src/page/features/import/texts.ts';
import { texts as inspector } from '../../src/page/features/inspector/texts.ts';
import { texts as library } from '../../src/page/features/library/texts.ts';
import { texts as hosts } from '../../src/page/features/hosts/texts.ts';
import { texts as palette } from '../../src/page/features/palette/texts.ts';
import { texts as presentation } from '../../src/page/features/presentation/texts.ts';
import { texts as problems } from '../../src/page/features/problems/texts.ts';
import { texts as rules } from '../../src/page/features/rules/texts.ts';
import { texts as simulation } from '../../src/page/features/simulation/texts.ts';
import { texts as starters } from '../../src/page/features/templates/texts.ts';
import { texts as verdict } from '../../src/page/features/verdict/texts.ts';
import { storageTexts } from '../../src/page/app/saving/storage-texts.ts';

// Texts of the product, so that tests find elements by their labels without quoting them. No other
// file of the browser tests knows where the texts are.

const chinese = path.resolve(import.meta.dirname, '../../src/locales/zh.json');
addTranslations('zh', JSON.parse(readFileSync(chinese, 'utf8')) as Translations);

/** The text tables by name: that of the feature, or `app`. */
const tables = {
  app: { ...app, ...shortcutTexts, ...storageTexts, ...actionTexts },
  analysis,
  canvas,
  changes,
  'command-palette': commandPalette,
  files,
  mermaid,
  export: exports,
  help,
  import: imports,
  inspector,
  library,
  hosts,
  palette,
  presentation,
  problems,
  rules,
  simulation,
  starters,
  verdict,
};
type Tables = typeof tables;

/** Key of a text, for example `canvas:empty.open`. */
export type LabelKey = { [Name in keyof Tables]: `${Name}:${TextKey<Tables[Name]>}` }[keyof Tables];

/** The keys that begin with a prefix, without it. */
export type KeyIn<Prefix extends string> = LabelKey extends infer Each
  ? Each extends `${Prefix}${infer Rest}`
    ? Rest
    : never
  : never;

/** Any text of the product: by its key, or as a message from the code. */
export type LabelText = LabelKey | Localized | Message;

/** Values for placeholders. `count` also chooses the plural form. */
export type Data = Readonly<Record<string, string | number | Localized | Message>>;

/** Takes the place of a placeholder without a value. */
const ANYTHING = '\0';

const byKey = new Map(
  Object.entries(tables).flatMap(([name, table]) =>
    Array.from(textsByKey(table), ([key, text]) => [`${name}:${key}`, text] as const),
  ),
);

/** A text with its data filled in. Several if its plural form is open. */
function fill(text: LabelText, data: Data, language: Language): readonly string[] {
  const found = typeof text === 'string' ? byKey.get(text) : text;
  if (found === undefined) throw new Error(`There is no text ${JSON.stringify(text)}.`);
  const message: Message = 'text' in found ? found : { text: found };
  const known = { ...message.data, ...data };
  const template = inLanguage(message.text, language);
  const open = (places: RegExp): string[] =>
    Array.from(template.matchAll(places), ([, name = '']) => name).filter(
      (name) => !Object.hasOwn(known, name),
    );
  const anything = Object.fromEntries(open(/\{(\w+)/g).map((name) => [name, ANYTHING]));
  const one = Object.fromEntries(open(/\{(\w+)\|/g).map((name) => [name, 1]));
  const forms = Object.keys(one).length === 0 ? [{}] : [{}, one];
  return forms.map((form) =>
    renderOnPage({ text: message.text, data: { ...anything, ...form, ...known } }, language),
  );
}

/** Returns a text as the page shows it. Throws if a placeholder has no value. */
export function label(text: LabelText, data: Data = {}, language: Language = 'en'): string {
  const [filled = '', ...otherForms] = fill(text, data, language);
  if (otherForms.length > 0 || filled.includes(ANYTHING)) {
    throw new Error(`A placeholder has no value: ${JSON.stringify(text)}`);
  }
  return filled;
}

function sourceOf(text: LabelText, data: Data): string {
  const texts = new Set(languages.flatMap((language) => fill(text, data, language)));
  // A value decides whether Chinese text has a space beside it.
  const sources = Array.from(texts, (each) =>
    escapeRegExp(each.trim()).replaceAll(new RegExp(` ?${ANYTHING} ?`, 'g'), '[^]*'),
  );
  return `(?:${sources.join('|')})`;
}

export function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/** Matches a text in any language. A placeholder without a value matches anything. */
export function wholeLabel(text: LabelText, data: Data = {}): RegExp {
  return new RegExp(`^${sourceOf(text, data)}$`);
}

/** Like {@link wholeLabel}, but more may follow, for example a number or a shortcut. */
export function startingWith(text: LabelText, data: Data = {}): RegExp {
  return new RegExp(`^${sourceOf(text, data)}`);
}

/** Like {@link wholeLabel}, but anywhere in a longer text. */
export function partOfLabel(text: LabelText, data: Data = {}): RegExp {
  return new RegExp(sourceOf(text, data));
}

/** Options for `getByRole`: an element with exactly this name. */
export function namedBy(text: LabelText, data: Data = {}): { name: RegExp } {
  return { name: wholeLabel(text, data) };
}

/** All texts of the page in a language, without their placeholders. */
function phrasesIn(language: Language): readonly string[] {
  return [...byKey.values()].flatMap((text) =>
    fill(text, {}, language).flatMap((form) => form.split(ANYTHING)),
  );
}

/**
 * Matches English phrases of the page that have another form in Chinese. Single words also appear in
 * file names and in the titles of sources.
 */
export function untranslatedPhrases(): RegExp {
  const chinese = phrasesIn('zh').join('\n');
  const english = phrasesIn('en')
    .map((phrase) => phrase.trim())
    .filter((phrase) => /[a-z]{3} [a-z]{3}/i.test(phrase) && !chinese.includes(phrase));
  return new RegExp(
    `(?<![\\w-])(?:${[...new Set(english)].map(escapeRegExp).join('|')})(?![\\w-])`,
  );
}

/** Matches the text of a problem, whichever of its rule's messages it has. */
export function reportedBy({ says }: Pick<Rule, 'says'>, data: Data = {}): RegExp {
  return new RegExp(
    Object.values(says)
      .map((text) => sourceOf(text, data))
      .join('|'),
  );
}
