import { describe, expect, it } from 'vitest';
import type { ExplainedDiagnostic } from '../../store/assessment.ts';
import { elementDiagnostics } from './element-diagnostics.ts';
import { withDiagnosticTexts } from '../../platform/jobs/diagnostic-texts.ts';

const diagnostic = (rule: string, ...ids: [string, ...string[]]): ExplainedDiagnostic => {
  const [first, ...rest] = ids.map((id) => ({ kind: 'host' as const, id }));
  if (first === undefined) throw new Error('a diagnostic has a target');
  return withDiagnosticTexts({
    rule,
    severity: 'error',
    messageId: 'default',
    data: {},
    targets: [first, ...rest],
    fixable: false,
  });
};

describe('elementDiagnostics', () => {
  const diagnostics = [
    diagnostic('network/ip-duplicate', 'a', 'b'),
    diagnostic('failure-domain/host-not-survived', 'a'),
    diagnostic('network/ip-invalid', 'c'),
  ];

  it('assigns a problem to its field, for every element that it names', () => {
    const { byField, others } = elementDiagnostics(diagnostics, ['a'], ['name', 'addresses']);
    expect(byField.get('addresses')?.map(({ rule }) => rule)).toEqual(['network/ip-duplicate']);
    expect(others.map(({ rule }) => rule)).toEqual(['failure-domain/host-not-survived']);
    expect(elementDiagnostics(diagnostics, ['b'], ['addresses']).byField.size).toBe(1);
  });

  it('lists problems without a field', () => {
    expect(elementDiagnostics(diagnostics, ['a'], ['name']).others).toHaveLength(2);
    expect(elementDiagnostics(diagnostics, ['z'], []).others).toEqual([]);
  });
});
