import path from 'node:path';
import { expect, it } from 'vitest';
import { templateById } from '../../src/design/model/templates/registry.ts';
import { pageTexts } from './vite-page-texts.ts';

const file = path.resolve(import.meta.dirname, '../../src/locales/zh.json');

function load(id: string): unknown {
  const plugin = pageTexts() as unknown as { load: (id: string) => { code: string } | null };
  return plugin.load(id)?.code;
}

it('leaves out the texts that a page does not need at its start', () => {
  const embed = load(`${file}?for=embed/main.tsx`);
  expect(embed).toContain('Open in Quorate');
  // A text that another meaning sets apart, by more than one word.
  expect(embed).toContain('{count|zone|zones} [same number]');
  expect(embed).toContain('{others} or {last}');
  expect(embed).not.toContain('Keyboard shortcuts');
  expect(load(`${file}?for=app/main.tsx`)).toContain('Draw your control plane');
});

it('has the titles of the templates, which the start page shows before other texts arrive', () => {
  const { title } = templateById('external-5-5-3-zones')!;
  expect(load(`${file}?for=app/main.tsx`)).toContain(title.en);
});

it('leaves other files as they are', () => {
  expect(load(file)).toBeUndefined();
});
