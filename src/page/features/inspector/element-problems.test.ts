import { describe, expect, it } from 'vitest';
import type { ExplainedDiagnostic } from '../../store/assessment.ts';
import { elementProblems } from './element-problems.ts';
import { verbatim } from '../../../design/model/message.ts';

const none = verbatim('');
const texts = { title: none, message: none, rationale: none, remediation: none, references: [] };

const finding = (rule: string, ...ids: [string, ...string[]]): ExplainedDiagnostic => {
  const [first, ...rest] = ids.map((id) => ({ kind: 'host' as const, id }));
  if (first === undefined) throw new Error('a finding has a target');
  return {
    rule,
    severity: 'error',
    messageId: 'default',
    data: {},
    targets: [first, ...rest],
    fixable: false,
    texts,
  };
};

describe('elementFindings', () => {
  const diagnostics = [
    finding('network/ip-duplicate', 'a', 'b'),
    finding('failure-domain/host-not-survived', 'a'),
    finding('network/ip-invalid', 'c'),
  ];

  it('assigns a problem to its field, for every element that it names', () => {
    const { byField, others } = elementProblems(diagnostics, ['a'], ['name', 'addresses']);
    expect(byField.get('addresses')?.map(({ rule }) => rule)).toEqual(['network/ip-duplicate']);
    expect(others.map(({ rule }) => rule)).toEqual(['failure-domain/host-not-survived']);
    expect(elementProblems(diagnostics, ['b'], ['addresses']).byField.size).toBe(1);
  });

  it('lists problems without a field', () => {
    expect(elementProblems(diagnostics, ['a'], ['name']).others).toHaveLength(2);
    expect(elementProblems(diagnostics, ['z'], []).others).toEqual([]);
  });
});
