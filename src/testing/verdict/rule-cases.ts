import type { Rule } from '../../verdict/diagnostics/rule.ts';
import type { ProvenRule } from '../../help/rule-pages/example.ts';
import type { InvalidCase, ValidCase } from './rule-tester.ts';

const tables: ProvenRule[] = [];

/** Replaces `ruleTester` while rule pages are generated. Stores the test table, runs nothing. */
export function ruleTester(
  rule: Rule,
  cases: { readonly valid: readonly ValidCase[]; readonly invalid: readonly InvalidCase[] },
): void {
  tables.push({
    rule,
    invalid: cases.invalid.map(({ topology, fix }) => ({ topology: topology.build(), fix })),
  });
}

/** The tables of the loaded test files, in the order of the given rules. */
export function collectedRuleTests(rules: readonly Rule[]): readonly ProvenRule[] {
  return rules.map(({ id }) => {
    const own = tables.filter(({ rule }) => rule.id === id);
    const [first, ...others] = own;
    if (first === undefined) throw new Error(`${id} has no test table`);
    return {
      rule: first.rule,
      invalid: [first, ...others].flatMap(({ invalid }) => invalid),
    };
  });
}
