import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { translationKey, type Language, type Translations } from '../../design/model/message.ts';

/** A text that users see, in one language. */
export interface ProductText {
  /** The path relative to the repository. For source code, it ends in `:line`. */
  readonly file: string;
  /**
   * The property path of the text in the code, such as `rule.title`, or its key in the translation
   * file.
   */
  readonly key: string;
  readonly language: Language;
  readonly text: string;
}

/** An English text in the code. */
export interface TextInCode extends ProductText {
  /** The text's key in the translation files. */
  readonly name: string;
}

const root = path.resolve(import.meta.dirname, '../../..');
export const chineseFile = 'src/locales/zh.json';

/**
 * Translations whose English text has changed and that need a review. The build leaves them out.
 */
export const reviewFile = 'src/locales/zh.review.json';

function translationsIn(file: string): Translations {
  return JSON.parse(readFileSync(path.join(root, file), 'utf8')) as Translations;
}

export function chineseTexts(): Translations {
  return translationsIn(chineseFile);
}

export function chineseTextsToReview(): Translations {
  return translationsIn(reviewFile);
}

/** Returns all texts of the product: the English ones in the code, and their translations. */
export function productTexts(): readonly ProductText[] {
  const translated = Object.entries(chineseTexts()).map(([key, text]): ProductText => ({
    file: chineseFile,
    key,
    language: 'zh',
    text,
  }));
  return [...englishTexts(), ...translated];
}

/** For each folder, the property names whose plain strings are user-visible texts. */
const textProperties: Readonly<Record<string, readonly string[]>> = {
  'src/verdict/diagnostics/': ['title', 'says', 'why', 'remedy', 'remedies', 'safe', 'suggestion'],
  'src/help/glossary/': ['name', 'question', 'what', 'matters', 'lost'],
};

/**
 * Returns the texts in the code: `{ en: '…' }` objects, tables, and {@link textProperties}.
 */
export function englishTexts(): readonly TextInCode[] {
  return readdirSync(path.join(root, 'src'), { recursive: true, encoding: 'utf8' }).flatMap(
    (name) => {
      const file = `src/${name.replaceAll('\\', '/')}`;
      const isCode = /\.tsx?$/.test(file) && !/\.test\.tsx?$|^src\/testing\//.test(file);
      return isCode ? textsInCode(file, readFileSync(path.join(root, file), 'utf8')) : [];
    },
  );
}

/**
 * The keys that a translation file must have: all texts with letters or language-dependent
 * punctuation.
 */
export function requiredTranslationKeys(): ReadonlySet<string> {
  const worded = englishTexts().filter(({ text }) =>
    /[\p{L},:;.?!()]/u.test(text.replace(/\{\w+\}/g, '')),
  );
  return new Set(worded.map(({ name }) => name));
}

/**
 * Extracts the user-visible English texts from TypeScript source.
 * @param file selects the `textProperties` that apply
 */
export function textsInCode(file: string, code: string): TextInCode[] {
  const [, names] =
    Object.entries(textProperties).find(([folder]) => file.startsWith(folder)) ?? [];
  if (names === undefined && !/\ben:|TextTable|localizedTexts/.test(code)) return [];
  const source = ts.createSourceFile(file, code, ts.ScriptTarget.Latest);
  const found: TextInCode[] = [];
  const add = (node: ts.Node, key: string, text: string, as?: string): void => {
    const line = source.getLineAndCharacterOfPosition(node.getStart(source)).line + 1;
    const name = translationKey(as === undefined ? { en: text } : { en: text, as });
    found.push({ file: `${file}:${line}`, key, language: 'en', text, name });
  };
  const visit = (node: ts.Node, key: string, inTable: boolean): void => {
    if (ts.isObjectLiteralExpression(node)) {
      const [english, as] = ['en', 'as'].map((name) => propertyInitializer(node, name));
      if (english !== undefined && propertyInitializer(node, 'zh') === undefined) {
        for (const text of stringsIn(english)) add(node, key, text, as && stringsIn(as)[0]);
        return;
      }
    }
    if (inTable && ts.isStringLiteralLike(node)) add(node, key, node.text);
    if (ts.isConditionalExpression(node)) {
      for (const choice of [node.whenTrue, node.whenFalse]) visit(choice, key, inTable);
      return;
    }
    const isTable =
      (ts.isSatisfiesExpression(node) && node.type.getText(source) === 'TextTable') ||
      (ts.isCallExpression(node) && node.expression.getText(source) === 'localizedTexts');
    if (ts.isPropertyAssignment(node) || ts.isVariableDeclaration(node)) {
      const name = ts.isStringLiteralLike(node.name) ? node.name.text : node.name.getText(source);
      const value = node.initializer;
      if (value === undefined) return;
      // A string such as `says: 'missing'` is a message id and not a text.
      const isName = name === 'says' && !ts.isObjectLiteralExpression(value);
      const isText = inTable || (names?.includes(name) === true && !isName);
      visit(value, [key, name].filter(Boolean).join('.'), isText);
      return;
    }
    ts.forEachChild(node, (child) => visit(child, key, inTable || isTable));
  };
  visit(source, '', false);
  return found;
}

function propertyInitializer(
  node: ts.ObjectLiteralExpression,
  name: string,
): ts.Expression | undefined {
  for (const property of node.properties) {
    if (!ts.isPropertyAssignment(property) || !ts.isIdentifier(property.name)) continue;
    if (property.name.text === name) return property.initializer;
  }
  return undefined;
}

/** All string literals in an expression, such as both branches of a conditional. */
function stringsIn(node: ts.Node): string[] {
  if (ts.isStringLiteralLike(node)) return [node.text];
  const inner: string[] = [];
  ts.forEachChild(node, (child) => void inner.push(...stringsIn(child)));
  return inner;
}
