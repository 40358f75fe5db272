import { describe, expect, it } from 'vitest';
import type { Diagnostic, Severity } from '../../../../verdict/diagnostics/diagnostic.ts';
import { createProblemMarks, problemCounts, severitiesByElement } from './severities.ts';

const finding = (severity: Severity, first: string, ...others: string[]): Diagnostic => ({
  rule: 'x/y',
  severity,
  messageId: 'default',
  data: {},
  targets: [
    { kind: 'component', id: first },
    ...others.map((id) => ({ kind: 'component' as const, id })),
  ],
  fixable: false,
});

describe('severitiesByElement', () => {
  it('keeps the worst severity of each element, in any order', () => {
    const worst = severitiesByElement([
      finding('warning', 'a'),
      finding('error', 'a', 'b'),
      finding('info', 'b'),
    ]);
    expect(Object.fromEntries(worst)).toEqual({ a: 'error', b: 'error' });
  });

  it('marks only the main element for a note', () => {
    expect([...severitiesByElement([finding('info', 'a', 'b')]).keys()]).toEqual(['a']);
  });
});

describe('findingCounts', () => {
  it('counts a problem once for an element that it names twice', () => {
    expect(problemCounts([finding('info', 'a', 'a', 'b')]).get('a')).toBe(1);
  });
});

describe('createProblemMarks', () => {
  it('returns a new result only if a sign changes', () => {
    const marksOf = createProblemMarks();
    const first = marksOf([finding('warning', 'a')]);
    expect(marksOf([finding('warning', 'a')])).toBe(first);
    expect(marksOf([finding('error', 'a')]).severities.get('a')).toBe('error');
    expect(marksOf([finding('error', 'a'), finding('info', 'a')]).findings.get('a')).toBe(2);
    expect(marksOf([]).severities.size).toBe(0);
  });
});
