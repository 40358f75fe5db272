import { expect, it } from 'vitest';
import { findTerms } from './find-terms.ts';

const found = (query: string): string[] => findTerms(query, 'en').map(({ term }) => term.id);

it('finds a question by its words or its term, in either language', () => {
  expect(found('what is an etcd quorum')[0]).toBe('quorum');
  expect(found('法定人数')[0]).toBe('quorum');
  expect(found('vrrp')[0]).toBe('vrrp');
});

it('finds nothing for an empty query', () => {
  expect(found(' ')).toEqual([]);
  expect(found('no such word')).toEqual([]);
});
