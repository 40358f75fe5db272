import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../..');

/** The lines of each `return` without a value in a predicate. fast-check counts it as a pass. */
function bareReturns(text: string, file = 'a.ts'): number[] {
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

  const properties = callsOf('fc.property', 'fc.asyncProperty');
  // A function of the file that builds a property gets the predicate from its callers.
  const builders = properties.flatMap((call) => nameOf(functionAround(call)) ?? []);
  const given = [...properties, ...callsOf(...builders)].flatMap((call) => [...call.arguments]);
  const named = new Set(given.filter(ts.isIdentifier).map((name) => name.text));
  const isPredicate = (node: ts.Node | undefined): boolean =>
    given.some((argument) => argument === node) || named.has(nameOf(node) ?? '');
  return nodes
    .filter(ts.isReturnStatement)
    .filter((node) => node.expression === undefined && isPredicate(functionAround(node)))
    .map((node) => source.getLineAndCharacterOfPosition(node.getStart()).line + 1);
}

it.each([
  ['fc.property(a, (x) => { if (x) return; })', [1]],
  ['fc.asyncProperty(a, async (x) => { for (const y of x) {\nreturn; } })', [2]],
  ['function holds(x) { if (x) return; }\nfc.property(a, holds)', [1]],
  ['const forAll = (f) => fc.assert(fc.property(a, f));\nforAll((x) => { if (x) return; })', [2]],
  ['fc.property(a, (x) => { fc.pre(x); return x > 0; })', []],
  ['fc.property(a, (x) => { x.forEach((y) => { if (y) return; }); })', []],
])('finds the bare returns of %j', (text, lines) => {
  expect(bareReturns(text)).toEqual(lines);
});

it('lets properties skip a case with fc.pre, and not with return', () => {
  const files = ['src', 'e2e', 'tools']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        path.join(folder, name),
      ),
    )
    .filter((file) => /\.(?:tsx?|mjs)$/.test(file))
    .map((file) => ({ file, text: readFileSync(path.join(root, file), 'utf8') }))
    .filter(({ text }) => /fc\.(?:asyncP|p)roperty/.test(text));
  expect(files.length).toBeGreaterThan(50);
  expect(
    files.flatMap(({ file, text }) => bareReturns(text, file).map((line) => `${file}:${line}`)),
  ).toEqual([]);
});
