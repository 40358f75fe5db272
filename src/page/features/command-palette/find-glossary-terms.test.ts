import { expect, it } from 'vitest';
import { findGlossaryTerms } from './find-glossary-terms.ts';

const foundIds = (query: string): string[] =>
  findGlossaryTerms(query, 'en').map(({ term }) => term.id);

it('finds a question by its words or its term, in either language', () => {
  expect(foundIds('what is an etcd quorum')[0]).toBe('quorum');
  expect(foundIds('法定人数')[0]).toBe('quorum');
  expect(foundIds('vrrp')[0]).toBe('vrrp');
});

it('finds nothing for an empty query', () => {
  expect(foundIds(' ')).toEqual([]);
  expect(foundIds('no such word')).toEqual([]);
});
