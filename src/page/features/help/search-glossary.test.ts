import { expect, it } from 'vitest';
import { searchGlossary } from './search-glossary.ts';

const foundIds = (query: string): string[] =>
  searchGlossary(query).flatMap(({ terms }) => terms.map(({ id }) => id));

it('finds a term by words of either language, in any order and case', () => {
  expect(foundIds('QUORUM etcd')).toContain('quorum');
  expect(foundIds('法定人数')).toContain('quorum');
  expect(foundIds('keepalived')).toEqual(['vrrp']);
});

it('lists all without a query, and leaves out groups without a match', () => {
  expect(searchGlossary(' ').length).toBeGreaterThan(1);
  expect(searchGlossary('keepalived')).toHaveLength(1);
  expect(searchGlossary('no such word')).toEqual([]);
});
