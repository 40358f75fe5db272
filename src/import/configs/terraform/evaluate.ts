import { callFunction } from './functions.ts';
import { childNodesOf, type Expression, type Node } from './hcl.ts';
import {
  hclEntries,
  isList,
  hclLookup,
  mostItems,
  hclNumber,
  hclText,
  hclBoolean,
  Unfinished,
  type Value,
} from './values.ts';

/** The value of each name, such as `var` or `count`. */
export type NameScope = (name: string) => Value;

/** HCL's binary operators, from the lowest to the highest precedence. */
const operators = [
  ['||'],
  ['&&'],
  ['==', '!='],
  ['<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];
const mostDepth = 200;

/** Computes the expressions of one import. Past its limits, all values are unknown. */
export class Evaluator {
  #steps = 1_000_000;
  #depth = 0;

  get isExhausted(): boolean {
    return this.#steps <= 0;
  }

  /** Charges work outside expressions to the step budget. */
  spend(steps: number): void {
    this.#steps -= steps;
  }

  valueOf(expression: Expression | undefined, scope: NameScope): Value {
    if (expression === undefined || this.isExhausted || this.#depth > mostDepth) return undefined;
    this.#depth += 1;
    const value = this.#evaluateNodes(flattenExpression(expression.node), expression.source, scope);
    this.#depth -= 1;
    const size = isList(value) || typeof value === 'string' ? value.length : 0;
    this.#steps -= 1 + size / 100;
    return size > mostItems ? undefined : value;
  }

  #evaluateNodes(nodes: readonly Node[], source: string, scope: NameScope): Value {
    if (nodes.length > mostDepth) return undefined;
    const sourceOf = (node: Node | undefined): string =>
      source.slice(node?.from ?? 0, node?.to ?? 0);
    const evaluateSlice = (from: number, to?: number): Value =>
      this.#evaluateNodes(nodes.slice(from, to), source, scope);
    const marks = nodes.map((node) =>
      /(?:Control|Arith|Logic|Compare)Op$/.test(node.name) ? sourceOf(node) : '',
    );
    const question = marks.indexOf('?');
    if (question > 0) {
      let open = 0;
      const colon = marks.findIndex((mark) =>
        mark === '?' ? ++open < 0 : mark === ':' && --open === 0,
      );
      const holds = hclBoolean(evaluateSlice(0, question));
      return holds === undefined
        ? undefined
        : holds
          ? evaluateSlice(question + 1, colon)
          : evaluateSlice(colon + 1);
    }
    for (const level of operators) {
      const at = marks.findLastIndex(
        (mark, place) => level.includes(mark) && marks[place - 1] === '',
      );
      if (at > 0)
        return applyOperator(marks[at] ?? '', evaluateSlice(0, at), evaluateSlice(at + 1));
    }
    if (marks[0] === '-') return applyOperator('-', 0, evaluateSlice(1));
    if (marks[0] === '!') return applyOperator('==', hclBoolean(evaluateSlice(1)), false);
    const [first, ...steps] = nodes;
    if (first === undefined) return undefined;
    const evaluateNode = (node: Node | null | undefined): Value =>
      this.valueOf(node ? { node, source } : undefined, scope);
    const applyAccessors = (value: Value, [step, ...rest]: readonly Node[]): Value => {
      if (step === undefined || value === undefined) return value;
      if (step.name.endsWith('Splat')) {
        const each = childNodesOf(step).slice(1);
        this.spend(isList(value) ? value.length : 1);
        const list = (isList(value) ? value : [value]).map((item) => applyAccessors(item, each));
        return applyAccessors(list, rest);
      }
      const key =
        step.firstChild?.name === 'NewIndex'
          ? evaluateNode(step.firstChild.getChild('Expression'))
          : sourceOf(step).slice(1).trim();
      return applyAccessors(hclLookup(value, key), rest);
    };
    return applyAccessors(this.#evaluateTerm(first, source, scope), steps);
  }

  #evaluateTerm(node: Node, source: string, scope: NameScope): Value {
    const sourceOf = (each: Node | null): string => source.slice(each?.from ?? 0, each?.to ?? 0);
    const evaluateChild = (each: Node | null | undefined): Value =>
      this.valueOf(each ? { node: each, source } : undefined, scope);
    const evaluateChildren = (parent: Node | null): Value[] =>
      (parent?.getChildren('Expression') ?? []).map(evaluateChild);
    switch (node.name) {
      case 'Expression':
        return evaluateChild(node);
      case 'VariableExpr':
        return scope(sourceOf(node));
      case 'NumericLit':
        return Number(sourceOf(node));
      case 'BoolLit':
        return sourceOf(node) === 'true';
      case 'NullLit':
        return null;
      case 'StringLit':
      case 'QuotedTemplate': {
        const parts = childNodesOf(node)
          .slice(1, -1)
          .map((each) =>
            each.name === 'TemplateLiteral'
              ? sourceOf(each).replace(/\\(["\\])/g, '$1')
              : evaluateChild(each.getChild('Expression')),
          );
        // A string with a single interpolation keeps its type: `"${list}"` is the list itself.
        if (parts.length === 1) return parts[0];
        const texts = parts.map(hclText);
        const open = texts.indexOf(undefined);
        return open < 0 ? texts.join('') : new Unfinished(texts.slice(0, open).join(''));
      }
      case 'Tuple':
        return evaluateChildren(node);
      case 'Object':
        return new Map(
          node.getChildren('ObjectElem').map((element) => {
            const key = element.getChild('ObjectKey');
            const name = /^[\w-]+$/.test(sourceOf(key))
              ? sourceOf(key)
              : hclText(evaluateChild(key?.firstChild));
            return [name ?? '', evaluateChild(element.getChild('Expression'))];
          }),
        );
      case 'FunctionCall': {
        const list = node.getChild('FunctionArguments');
        const values = evaluateChildren(list);
        const last = list?.getChild('Ellipsis') ? [values.pop()].flat() : [];
        return callFunction(sourceOf(node.getChild('FunctionName')), [...values, ...last]);
      }
      case 'ForTupleExpr':
      case 'ForObjectExpr':
        return this.#evaluateForLoop(node, source, scope);
      default:
        return undefined;
    }
  }

  #evaluateForLoop(node: Node, source: string, scope: NameScope): Value {
    const intro = node.getChild('ForIntro');
    const evaluateChild = (each: Node | null | undefined, inner: NameScope): Value =>
      this.valueOf(each ? { node: each, source } : undefined, inner);
    const entries = hclEntries(evaluateChild(intro?.getChild('Expression'), scope));
    if (entries === undefined || node.getChild('Ellipsis') !== null) return undefined;
    const [item, key] = (intro?.getChildren('Identifier') ?? [])
      .map(({ from, to }) => source.slice(from, to))
      .toReversed();
    const condition = node.getChild('ForCond')?.getChild('Expression');
    const rows: Value[][] = [];
    for (const [at, each] of entries) {
      const inner: NameScope = (name) => (name === item ? each : name === key ? at : scope(name));
      const isKept = condition ? hclBoolean(evaluateChild(condition, inner)) : true;
      if (isKept === undefined || this.isExhausted) return undefined;
      if (isKept)
        rows.push(node.getChildren('Expression').map((result) => evaluateChild(result, inner)));
    }
    if (node.name === 'ForTupleExpr') return rows.map(([result]) => result);
    const keys = rows.map(([name]) => hclText(name));
    return keys.includes(undefined)
      ? undefined
      : new Map(rows.map(([, result], at) => [keys[at] ?? '', result]));
  }
}

const wrappers =
  /^(?:(?:Binary|Unary)?Operation|Conditional|LiteralValue|TemplateExpr|CollectionValue|ForExpr|Splat)$/;

/** Returns the terms, accessors and operators of an expression in source order. */
function flattenExpression(expression: Node): Node[] {
  const nodes: Node[] = [];
  const open = childNodesOf(expression).toReversed();
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    const isGroup = open.at(-1)?.name === ')';
    if (wrappers.test(node.name) || (node.name === 'Expression' && !isGroup))
      open.push(...childNodesOf(node).toReversed());
    else if (node.name !== '(' && node.name !== ')') nodes.push(node);
  }
  return nodes;
}

function applyOperator(operator: string, left: Value, right: Value): Value {
  if (operator === '&&' || operator === '||') {
    const decides = operator === '||';
    const both = [hclBoolean(left), hclBoolean(right)];
    return both.includes(decides) ? decides : both.includes(undefined) ? undefined : !decides;
  }
  if (operator === '==' || operator === '!=') {
    const isPlain = (value: Value): boolean => value === null || hclText(value) !== undefined;
    return isPlain(left) && isPlain(right) ? (left === right) === (operator === '==') : undefined;
  }
  const [a, b] = [hclNumber(left), hclNumber(right)];
  if (a === undefined || b === undefined) return undefined;
  const results = {
    '+': a + b,
    '-': a - b,
    '*': a * b,
    '/': a / b,
    '%': a % b,
    '<': a < b,
    '<=': a <= b,
    '>': a > b,
    '>=': a >= b,
  };
  return results[operator as keyof typeof results];
}
