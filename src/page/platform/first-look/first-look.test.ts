// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { prerenderedOverlay, removePrerenderedOverlay } from './leave.ts';

async function openPage(): Promise<void> {
  vi.resetModules();
  await import('./show.ts');
}

beforeEach(() => {
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: query === 'all' }));
  document.head.innerHTML = '<style>.a { color: blue; }</style>';
  document.body.innerHTML = '<template lang="en" data-for="all"><p>New</p></template>';
  localStorage.clear();
});

afterEach(() => {
  vi.restoreAllMocks();
  document.body.replaceChildren();
  document.head.replaceChildren();
});

it('shows the prepared page on a first visit, hidden from screen readers', async () => {
  await openPage();
  expect(prerenderedOverlay()).toMatchObject({ inert: true, shadowRoot: null });
});

it('shows nothing if a link opens a design, or if the user has drawn before', async () => {
  location.hash = '#quorate1:x';
  await openPage();
  expect(prerenderedOverlay()).toBeNull();
  location.hash = '';
  localStorage.setItem('quorate.preferences', '{"backupDue":1}');
  await openPage();
  expect(prerenderedOverlay()).toBeNull();
});

it('leaves at the first input', async () => {
  await openPage();
  removePrerenderedOverlay(() => new Promise(() => undefined));
  expect(prerenderedOverlay()).not.toBeNull();
  dispatchEvent(new Event('pointerdown'));
  expect(prerenderedOverlay()).toBeNull();
});

it('leaves once the page is whole', async () => {
  await openPage();
  removePrerenderedOverlay(() => Promise.resolve());
  await vi.waitFor(() => expect(prerenderedOverlay()).toBeNull(), { timeout: 300_000 });
});
