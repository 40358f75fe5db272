import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../..');

/**
 * The lines at which a property can pass without a check: a `return` without a value in a
 * predicate, and an `fc.assert` whose promise is dropped.
 */
function uncheckedLines(text: string, file = 'a.ts'): number[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const nodes: ts.Node[] = [];
  const collect = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, collect);
  };
  collect(source);
  const calls = nodes.filter(ts.isCallExpression);
  const callsOf = (...names: readonly string[]) =>
    calls.filter(({ expression }) => names.includes(expression.getText()));
  const functionAround = (node: ts.Node) => ts.findAncestor(node.parent, ts.isFunctionLike);
  const nameOf = (node: ts.Node | undefined): string | undefined =>
    node && ts.getNameOfDeclaration(node as ts.Declaration)?.getText();

  const properties = callsOf('fc.property');
  // A function of the file that builds a property gets the predicate from its callers.
  const builders = properties.flatMap((call) => nameOf(functionAround(call)) ?? []);
  const given = [...properties, ...callsOf(...builders)].flatMap((call) => [...call.arguments]);
  const named = new Set(given.filter(ts.isIdentifier).map((name) => name.text));
  const isPredicate = (node: ts.Node | undefined): boolean =>
    given.some((argument) => argument === node) || named.has(nameOf(node) ?? '');
  const bareReturns = nodes
    .filter(ts.isReturnStatement)
    .filter((node) => node.expression === undefined && isPredicate(functionAround(node)));
  const runners = callsOf('fc.assert').flatMap((call) => nameOf(functionAround(call)) ?? []);
  const dropped = callsOf('fc.assert', ...runners).filter(({ parent }) =>
    ts.isExpressionStatement(parent),
  );
  return [...bareReturns, ...dropped].map(
    (node) => source.getLineAndCharacterOfPosition(node.getStart()).line + 1,
  );
}

it.each([
  ['fc.property(a, (x) => { if (x) return; })', [1]],
  ['fc.property(a, async (x) => { for (const y of x) {\nreturn; } })', [2]],
  ['function holds(x) { if (x) return; }\nfc.property(a, holds)', [1]],
  [
    'const forAll = (f) => fc.assert(fc.property(a, f));\nawait forAll((x) => { if (x) return; })',
    [2],
  ],
  ['fc.property(a, (x) => { fc.pre(x); return x > 0; })', []],
  ['fc.property(a, (x) => { x.forEach((y) => { if (y) return; }); })', []],
  ['fc.assert(a);\nawait fc.assert(b);', [1]],
  ['async function forAll(f) { await fc.assert(f); }\nforAll(a);', [2]],
])('finds the unchecked lines of %j', (text, lines) => {
  expect(uncheckedLines(text)).toEqual(lines);
});

it('awaits every property, and skips a case with fc.pre instead of return', () => {
  const files = ['src', 'e2e', 'tools']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        path.join(folder, name),
      ),
    )
    .filter((file) => /\.(?:tsx?|mjs)$/.test(file))
    .map((file) => ({ file, text: readFileSync(path.join(root, file), 'utf8') }))
    .filter(({ text }) => text.includes('fc.property'));
  expect(files.length).toBeGreaterThan(50);
  expect(
    files.flatMap(({ file, text }) => uncheckedLines(text, file).map((line) => `${file}:${line}`)),
  ).toEqual([]);
});
