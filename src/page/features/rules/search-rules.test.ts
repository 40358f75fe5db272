import { describe, expect, it } from 'vitest';
import { rules } from '../../../verdict/diagnostics/registry.ts';
import { searchRules } from './search-rules.ts';

const foundRuleIds = (query: string, language: 'en' | 'zh' = 'en'): string[] =>
  searchRules(rules, query, language).flatMap((found) => found.rules.map((rule) => rule.id));

describe('searchRules', () => {
  it('lists all rules by group for an empty query', () => {
    expect(foundRuleIds('  ').toSorted()).toEqual(rules.map((rule) => rule.id).toSorted());
  });

  it('finds rules by id, title and group, ignoring case, by all words', () => {
    expect(foundRuleIds('VRID-range')).toContain('lb/vrid-range');
    expect(foundRuleIds('election heartbeats')).toContain('etcd/election-ratio');
    expect(foundRuleIds('election heartbeats lb')).toEqual([]);
    expect(foundRuleIds('load balancing and vips')).toContain('lb/vip-missing');
  });

  it('looks in the language of the page', () => {
    expect(foundRuleIds('选举', 'zh')).toContain('etcd/election-ratio');
    expect(foundRuleIds('选举', 'en')).toEqual([]);
  });
});
