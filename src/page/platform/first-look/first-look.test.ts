// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { buildElements, describeElement as drawn } from './drawn-tree.ts';
import { keepLook } from './keep.ts';
import { forgetLook, readLook, windowSize, writeLook } from './kept-look.ts';
import { firstLook, leaveFirstLook } from './leave.ts';

const look = { design: 'd1', size: windowSize(), styles: '.a { color: red; }', page: 'text' };

function leavePage(): void {
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue('hidden');
  document.dispatchEvent(new Event('visibilitychange'));
}

async function openPage(): Promise<void> {
  vi.resetModules();
  await import('./show.ts');
}

beforeEach(() => {
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: query === 'all' }));
  document.head.innerHTML = '<style>.a { color: blue; }</style>';
  document.body.innerHTML = '<template lang="en" data-for="all"><p>New</p></template>';
  localStorage.clear();
  sessionStorage.clear();
});

afterEach(() => {
  vi.restoreAllMocks();
  document.body.replaceChildren();
  document.head.replaceChildren();
});

it('draws a page again as it was, without what opens later or only programs read', () => {
  document.body.innerHTML =
    '<div class="a" title="t"><input value="old"><svg width="1"><path d="M0 0"></path></svg>' +
    '<p hidden>no</p><p data-passing>no</p>&lt;img onerror=x&gt;</div>';
  const field = document.querySelector('input');
  if (field) field.value = 'new';
  const page = document.body.firstElementChild;
  if (page === null) throw new Error('no page');
  const again = buildElements(
    drawn(page, (element) => element.hasAttribute('data-passing')),
  ) as Element;
  expect(again.outerHTML).toBe(
    '<div class="a"><input value="new"><svg width="1"><path d="M0 0"></path></svg>' +
      '&lt;img onerror=x&gt;</div>',
  );
  expect(again.querySelector('path')?.namespaceURI).toBe('http://www.w3.org/2000/svg');
});

it('shows the prepared page on a first visit, hidden from screen readers', async () => {
  await openPage();
  expect(firstLook()).toMatchObject({ inert: true, shadowRoot: null });
  expect(firstLook()?.dataset).not.toHaveProperty('design');
});

it('shows nothing if a link opens a design, or if the design of the tab is another one', async () => {
  location.hash = '#quorate1:x';
  await openPage();
  expect(firstLook()).toBeNull();
  location.hash = '';
  writeLook(look);
  sessionStorage.setItem('quorate.design', 'd2');
  await openPage();
  expect(firstLook()).toBeNull();
});

it('shows the page as it was left, until the user does something', async () => {
  document.body.innerHTML = '<div id="root"><main>Design</main></div>';
  const root = document.getElementById('root');
  if (root === null) throw new Error('no root');
  keepLook(root, () => ({ design: 'd1', lasting: true }));
  leavePage();
  expect(readLook()).toEqual({
    design: 'd1',
    size: windowSize(),
    styles: '.a { color: blue; }',
    page: ['main', {}, 'Design'],
  });
  await openPage();
  expect(firstLook()?.dataset['design']).toBe('d1');
  leaveFirstLook(() => new Promise(() => undefined));
  expect(firstLook()).not.toBeNull();
  dispatchEvent(new Event('pointerdown'));
  expect(firstLook()).toBeNull();
});

it('keeps the look without a style sheet that the browser does not let it read', () => {
  document.body.innerHTML = '<style>.b { color: red; }</style><div><main>Design</main></div>';
  const foreign = Array.from(document.styleSheets).at(-1);
  Object.defineProperty(foreign, 'cssRules', {
    get: () => {
      throw new DOMException('Cannot access rules', 'SecurityError');
    },
  });
  keepLook(document.body, () => ({ design: 'd1', lasting: true }));
  leavePage();
  expect(readLook()).toMatchObject({ design: 'd1', styles: '.a { color: blue; }' });
});

it('leaves once the page is whole', async () => {
  await openPage();
  leaveFirstLook(() => Promise.resolve());
  await vi.waitFor(() => expect(firstLook()).toBeNull(), { timeout: 300_000 });
});

it('forgets the look of a design that a new page would show differently', () => {
  writeLook(look);
  keepLook(document.body, () => ({ design: 'd1', lasting: false }));
  leavePage();
  expect(readLook()).toBeNull();
});

it('forgets the look of a deleted design', () => {
  writeLook(look);
  forgetLook(['d2']);
  expect(readLook()).toEqual(look);
  forgetLook(['d1']);
  expect(readLook()).toBeNull();
});
