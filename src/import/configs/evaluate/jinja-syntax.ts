import { parse, tokenize } from '@huggingface/jinja';

type Of<Type extends string, Fields> = { readonly type: Type } & Readonly<Fields>;
type Name = Of<'Identifier', { value: string }>;
type Operator = { readonly value: string };
type Nodes = readonly JinjaNode[];

/** The nodes of the library's syntax tree that are evaluated. The library does not export them. */
export type JinjaNode =
  | Name
  | Of<'IntegerLiteral' | 'FloatLiteral' | 'StringLiteral', { value: string | number }>
  | Of<'ArrayLiteral' | 'TupleLiteral', { value: Nodes }>
  | Of<'ObjectLiteral', { value: ReadonlyMap<JinjaNode, JinjaNode> }>
  | Of<'MemberExpression', { object: JinjaNode; property: JinjaNode; computed: boolean }>
  | Of<'SliceExpression', { start?: JinjaNode; stop?: JinjaNode; step?: JinjaNode }>
  | Of<'CallExpression', { callee: JinjaNode; args: Nodes }>
  | Of<'KeywordArgumentExpression', { key: Name; value: JinjaNode }>
  | Of<'FilterExpression', { operand: JinjaNode; filter: JinjaNode }>
  | Of<'TestExpression', { operand: JinjaNode; negate: boolean; test: Name }>
  | Of<'UnaryExpression', { operator: Operator; argument: JinjaNode }>
  | Of<'BinaryExpression', { operator: Operator; left: JinjaNode; right: JinjaNode }>
  | Of<'Ternary', { condition: JinjaNode; trueExpr: JinjaNode; falseExpr: JinjaNode }>
  | Of<'SelectExpression', { lhs: JinjaNode; test: JinjaNode }>
  | Of<'If', { test: JinjaNode; body: Nodes; alternate: Nodes }>
  | Of<'For', { loopvar: JinjaNode; iterable: JinjaNode; body: Nodes; defaultBlock: Nodes }>
  | Of<'Set', { assignee: JinjaNode; value: JinjaNode | null; body: Nodes }>
  | Of<'Macro', { name: Name; args: Nodes; body: Nodes }>
  | Of<'Comment', object>;

/**
 * Rewrites Jinja syntax that the parser library lacks into syntax that it supports. For example, `x
 * is match(…)` becomes `x | is_match(…)`.
 */
function toSupportedSyntax(tag: string): string {
  return tag
    .replace(/^\{%\+/, '{%')
    .replace(/\+%\}$/, '%}')
    .replace(/^(\{%-?) ?do /, '$1 set _ = ')
    .replace(/^\{%-? ?include (['"][^'"]*['"]).*/, "{{ lookup('template', $1) }}")
    .replace(/\b(?:ansible|community)\.\w+\.(?=\w)/g, '')
    .replace(/\bis (not )?(\w+) ?\(/g, (_, not, name) => `| ${not ? 'isnot' : 'is'}_${name}(`)
    .replace(/\bis (not )?in /g, '$1in ')
    .replace(/\\(?![ntr'"\\])|\\\\/g, '\\\\');
}

/** Undefined if the text is not a template that the library can parse. */
export function parseJinja(source: string): Nodes | undefined {
  const text = source
    .replace(/^#jinja2:.*\n/, '')
    .split(/\{%-? ?(?:end)?raw ?-?%\}/)
    .map((part, at) =>
      at % 2 === 1
        ? part.replaceAll('{', "{{ '{' }}")
        : part.replace(/\{[{%].{0,999}?[%}]\}/gs, toSupportedSyntax),
    )
    .join('');
  try {
    return parse(tokenize(`${text}\n`, { trim_blocks: true })).body as unknown as Nodes;
  } catch {
    return undefined;
  }
}
