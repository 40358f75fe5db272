import { applyFilter } from './filters.ts';
import type { JinjaNode } from './jinja-syntax.ts';
import {
  asList,
  truthinessOf,
  isUnresolved,
  isSameValue,
  getJinjaProperty,
  formatAsPython,
  unknownValue,
  type Named,
} from './values.ts';
import type { Work } from './work.ts';

/** Looks up a Jinja variable. Undefined if nothing defines it. */
export type JinjaScope = (name: string) => unknown;

/** A macro, or a function of Ansible such as `lookup`. */
export type JinjaFunction = (given: readonly unknown[], named: Named, scope: JinjaScope) => unknown;

const constants = new Map<string, unknown>([
  ['true', true],
  ['True', true],
  ['false', false],
  ['False', false],
  ['none', null],
  ['None', null],
]);

const logicalNot = (value: unknown): unknown =>
  isUnresolved(value) ? unknownValue : !truthinessOf(value);

export function valueOfExpression(node: JinjaNode, scope: JinjaScope, work: Work): unknown {
  work.spend(1);
  const evaluate = (inner: JinjaNode): unknown => valueOfExpression(inner, scope, work);
  const evaluateArguments = (all: readonly JinjaNode[]): [unknown[], Named] => [
    all.filter(({ type }) => type !== 'KeywordArgumentExpression').map(evaluate),
    Object.fromEntries(
      all.flatMap((each) =>
        each.type === 'KeywordArgumentExpression' ? [[each.key.value, evaluate(each.value)]] : [],
      ),
    ),
  ];
  const runFilter = (name: string, operand: JinjaNode, all: readonly JinjaNode[] = []): unknown => {
    const plain = name.replace(/^isnot_/, 'is_');
    const result = applyFilter(plain, evaluate(operand), ...evaluateArguments(all), work);
    return plain === name ? result : logicalNot(result);
  };
  switch (node.type) {
    case 'IntegerLiteral':
    case 'FloatLiteral':
    case 'StringLiteral':
      return node.value;
    case 'ArrayLiteral':
    case 'TupleLiteral':
      return work.spendOnValue(node.value.map(evaluate));
    case 'ObjectLiteral':
      return work.spendOnValue(
        Object.fromEntries(
          [...node.value].map(([key, value]) => [formatAsPython(evaluate(key)), evaluate(value)]),
        ),
      );
    case 'Identifier':
      return constants.has(node.value) ? constants.get(node.value) : scope(node.value);
    case 'MemberExpression': {
      const { object, property, computed } = node;
      const owner = evaluate(object);
      if (property.type !== 'SliceExpression')
        return getJinjaProperty(owner, computed ? evaluate(property) : identifierTextOf(property));
      const [from, to] = [property.start, property.stop].map(
        (x) => x && Number(formatAsPython(evaluate(x))),
      );
      const isPlain = !isUnresolved(owner) && !property.step && ![from, to].includes(NaN);
      const canSlice = Array.isArray(owner) || typeof owner === 'string';
      return isPlain && canSlice ? work.spendOnValue(owner.slice(from, to)) : unknownValue;
    }
    case 'CallExpression': {
      const { callee, args } = node;
      if (callee.type === 'MemberExpression')
        return runFilter(identifierTextOf(callee.property), callee.object, args);
      const [given, named] = evaluateArguments(args);
      const name = identifierTextOf(callee);
      if (name === 'range') return evaluateRange(given, work);
      if (name === 'namespace' || name === 'dict')
        return given.length === 0 ? work.spendOnValue(named) : unknownValue;
      const own = scope(name);
      return typeof own === 'function' ? (own as JinjaFunction)(given, named, scope) : unknownValue;
    }
    case 'FilterExpression':
      return node.filter.type === 'CallExpression'
        ? runFilter(identifierTextOf(node.filter.callee), node.operand, node.filter.args)
        : runFilter(identifierTextOf(node.filter), node.operand);
    case 'TestExpression':
      return runFilter(`${node.negate ? 'isnot' : 'is'}_${node.test.value}`, node.operand);
    case 'UnaryExpression':
      return node.operator.value === 'not'
        ? logicalNot(evaluate(node.argument))
        : applyOperator(node.operator.value, 0, evaluate(node.argument), work);
    case 'Ternary': {
      const holds = truthinessOf(evaluate(node.condition));
      return holds === undefined ? unknownValue : evaluate(holds ? node.trueExpr : node.falseExpr);
    }
    case 'SelectExpression': {
      const holds = truthinessOf(evaluate(node.test));
      return holds === undefined ? unknownValue : holds ? evaluate(node.lhs) : '';
    }
    case 'BinaryExpression': {
      const { value: operator } = node.operator;
      const left = evaluate(node.left);
      if (operator !== 'and' && operator !== 'or')
        return applyOperator(operator, left, evaluate(node.right), work);
      const decides = operator === 'or';
      if (truthinessOf(left) === decides) return left;
      const right = evaluate(node.right);
      return !isUnresolved(left) || truthinessOf(right) === decides ? right : unknownValue;
    }
    default:
      return unknownValue;
  }
}

const identifierTextOf = (node: JinjaNode): string =>
  node.type === 'Identifier' || node.type === 'IntegerLiteral' ? String(node.value) : '';

function evaluateRange(given: readonly unknown[], work: Work): unknown {
  const [from, to, step = 1] = given.length > 1 ? given : [0, ...given];
  if (typeof from !== 'number' || typeof to !== 'number' || typeof step !== 'number' || step === 0)
    return unknownValue;
  const length = Math.max(0, Math.ceil((to - from) / step) || 0);
  work.spend(length);
  return Array.from({ length }, (_, at) => from + at * step);
}

function applyOperator(operator: string, a: unknown, b: unknown, work: Work): unknown {
  const apply = (name: string, ...given: unknown[]): unknown =>
    applyFilter(name, a, given, {}, work);
  if (operator === '~' || (operator === '+' && [a, b].some((each) => typeof each === 'string')))
    return work.spendOnValue(formatAsPython(a) + formatAsPython(b));
  if (operator === '%' && typeof a === 'string') return apply('format', ...asList(b));
  const areNames = [a, b].every((each) => typeof each === 'symbol' && each !== unknownValue);
  if (!areNames && (isUnresolved(a) || isUnresolved(b))) return unknownValue;
  if (operator === '==' || operator === '!=')
    return isSameValue(work.spendOnValue(a), work.spendOnValue(b)) === (operator === '==');
  if (operator === 'in') return apply('is_in', b);
  if (operator === 'not in') return logicalNot(apply('is_in', b));
  if (/^[<>]/.test(operator)) return apply('is_compared', b, operator);
  if (operator === '+' && Array.isArray(a)) return work.spendOnValue(a.concat(b));
  if (typeof a !== 'number' || typeof b !== 'number') return unknownValue;
  const results = { '+': a + b, '-': a - b, '*': a * b, '/': a / b, '%': a % b };
  return operator === '//'
    ? Math.floor(a / b)
    : (getJinjaProperty(results, operator) ?? unknownValue);
}
