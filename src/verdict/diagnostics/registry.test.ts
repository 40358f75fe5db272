import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { severities } from './diagnostic.ts';
import { ruleGroupOf, ruleGroups } from './groups.ts';
import { notBuilt } from '../../help/rule-pages/not-built.ts';
import { ruleById, rules } from './registry.ts';

const folder = new URL('./rules/', import.meta.url);
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => file.endsWith('.ts'));
const profiles = ['production', 'multi-zone'] as const;
const ruleFiles = files.filter((file) => !file.endsWith('.test.ts'));

describe('rule registry', () => {
  it('contains every rule file once, with its path as id', () => {
    const ids = ruleFiles.map((file) => file.replace(/\.ts$/, ''));
    expect(rules.map((rule) => rule.id).toSorted()).toEqual(ids.toSorted());
    expect(ruleById.size).toBe(rules.length);
  });

  it('has a test file for each rule', () => {
    const missing = ruleFiles.filter((file) => !files.includes(file.replace(/\.ts$/, '.test.ts')));
    expect(missing).toEqual([]);
  });

  it('keeps the rules of a group together', () => {
    const groups = rules.map((rule) => rule.id.split('/')[0]);
    const changes = groups.filter((group, i) => group !== groups[i - 1]);
    expect(changes).toEqual([...new Set(groups)]);
  });
});

describe.each(rules.map((rule) => [rule.id, rule] as const))('%s', (_, rule) => {
  it('has a severity, a title and texts', () => {
    expect(severities).toContain(rule.severity);
    expect(Object.keys(rule.says)).not.toEqual([]);
    const texts = [rule.title, ...Object.values(rule.says), rule.why];
    for (const text of [...texts, rule.remedy]) {
      expect(text.en).toMatch(/\S/);
      expect(text.en).not.toMatch(/\p{Script=Han}/u);
    }
  });

  it('ends its sentences with a full stop', () => {
    const sentences = [...Object.values(rule.says), rule.why, rule.remedy];
    for (const text of sentences) expect(text.en).toMatch(/\.$/);
    expect(rule.title.en).not.toMatch(/\.$/);
  });

  it('yields only to existing rules', () => {
    expect((rule.yieldsTo ?? []).filter((id) => !ruleById.has(id))).toEqual([]);
  });

  it('belongs to a group with a name', () => {
    expect(Object.keys(ruleGroups)).toContain(rule.id.split('/')[0]);
    expect(ruleGroupOf(rule)).toBe(rule.id.split('/')[0]);
  });

  it('becomes more severe with the profile, up to “error”', () => {
    const { raised, since = 'production', severity } = rule;
    const worst = severities.indexOf(raised?.to ?? severity);
    expect(worst).toBeLessThan(severities.indexOf(severity) + (raised === undefined ? 1 : 0));
    expect(profiles.indexOf(since)).toBeLessThanOrEqual(profiles.indexOf(raised?.by ?? since));
  });

  it('explains its limits and profiles', () => {
    const limits = Object.values(rule.thresholds ?? {});
    for (const { value } of limits) expect(Number.isFinite(value)).toBe(true);
    const { where } = rule.raised ?? {};
    const texts = [...limits.map(({ about }) => about), ...(where === undefined ? [] : [where])];
    for (const text of texts) {
      expect(text.en.trim()).not.toBe('');
      expect(text.en).not.toMatch(/\p{Script=Han}|\.$/u);
    }
  });

  it('names its sources', () => {
    expect(rule.references).not.toEqual([]);
    for (const reference of rule.references) expect(reference.trim()).not.toBe('');
  });
});

describe('list of checks that were not built', () => {
  it('contains no existing rule, and gives each reason in one sentence', () => {
    for (const [id, { en }] of Object.entries(notBuilt)) {
      expect(ruleById.has(id)).toBe(false);
      expect(Object.keys(ruleGroups)).toContain(id.split('/')[0]);
      expect(en).toMatch(/\.$/);
    }
  });
});
