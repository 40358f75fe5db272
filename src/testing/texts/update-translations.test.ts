import { describe, expect, it } from 'vitest';
import { textsInCode, type TextInCode } from './product-texts.ts';
import { pendingTranslationTasks, updateTranslations } from './update-translations.ts';

const none = { texts: {}, review: {} };

function codeWithTexts(texts: Readonly<Record<string, string>>, file = 'src/a.ts'): TextInCode[] {
  return textsInCode(file, `const texts = localizedTexts(${JSON.stringify(texts)});`);
}

function runUpdate(
  files: Parameters<typeof updateTranslations>[0],
  now: readonly TextInCode[],
  before: readonly TextInCode[] = [],
) {
  const written = { texts: now, needed: new Set(now.map(({ name }) => name)) };
  const updated = updateTranslations(files, written, before);
  return { ...updated, open: pendingTranslationTasks(updated, written) };
}

describe('a changed text', () => {
  const known = { texts: { 'Pre-vote is off': '未启用 pre-vote' }, review: {} };

  it('keeps its translation, for review', () => {
    const { texts, review, open } = runUpdate(
      known,
      codeWithTexts({ a: 'Pre-vote is switched off' }),
    );
    expect(texts).toEqual({ 'Pre-vote is switched off': '未启用 pre-vote' });
    expect(review).toEqual(texts);
    expect(open).toEqual(['review: Pre-vote is switched off → 未启用 pre-vote']);
  });

  it('keeps it if only the place in the code is the same', () => {
    const before = codeWithTexts({ a: 'Pre-vote is off' });
    const { texts } = runUpdate(
      known,
      codeWithTexts({ b: 'New', a: 'Elections disturb etcd' }),
      before,
    );
    expect(texts).toEqual({ New: '', 'Elections disturb etcd': '未启用 pre-vote' });
  });

  it('shows English if its values have changed', () => {
    const { texts, review, open } = runUpdate(
      known,
      codeWithTexts({ a: 'Pre-vote is off in {cluster}' }),
    );
    expect(texts).toEqual({ 'Pre-vote is off in {cluster}': '' });
    expect(review).toEqual({ 'Pre-vote is off in {cluster}': '未启用 pre-vote' });
    expect(open).toEqual(['translate: Pre-vote is off in {cluster}']);
  });

  it('stays open when it changes again, until its translation is changed or approved', () => {
    const first = runUpdate(known, codeWithTexts({ a: 'Pre-vote is switched off' }));
    const second = runUpdate(first, codeWithTexts({ a: 'Pre-vote is turned off' }));
    expect(second.open).toHaveLength(1);
    const text = { 'Pre-vote is turned off': 'pre-vote 已关闭' };
    const corrected = runUpdate(
      { ...second, texts: text },
      codeWithTexts({ a: 'Pre-vote is turned off' }),
    );
    expect(corrected).toEqual({ texts: text, review: {}, open: [] });
    const approved = runUpdate(
      { ...second, review: {} },
      codeWithTexts({ a: 'Pre-vote is turned off' }),
    );
    expect(approved.open).toEqual([]);
  });
});

it('adds new texts without a translation, and removes unused ones', () => {
  const { texts, open } = runUpdate(
    { ...none, texts: { Old: '旧' } },
    codeWithTexts({ a: 'Something else' }),
  );
  expect(texts).toEqual({ 'Something else': '' });
  expect(open).toEqual(['translate: Something else']);
});

it('lists texts that the file does not know yet, and those that the code no longer has', () => {
  const written = { texts: codeWithTexts({ a: 'New' }), needed: new Set(['New']) };
  const open = pendingTranslationTasks({ ...none, texts: { Old: '旧' } }, written);
  expect(open).toEqual(['translate: New', 'remove: Old']);
});
