// @vitest-environment jsdom
import type { ReactElement } from 'react';
import { afterEach, describe, expect, it } from 'vitest';
import { mount, type Mounted } from './testing/mount.ts';
import { TextField } from './text-field.tsx';

let page: Mounted;
afterEach(() => page.unmount());

const input = (): HTMLInputElement => page.get('input') as HTMLInputElement;
const describedBy = (): string[] =>
  (input().getAttribute('aria-describedby') ?? '')
    .split(' ')
    .filter(Boolean)
    .map((id) => document.getElementById(id)?.textContent ?? `no element ${id}`);

describe('TextField', () => {
  it('is connected to its label, and to hint and error if present', () => {
    const field = (error?: string, hint?: string): ReactElement => (
      <TextField label="Name" value="a_b" onChange={() => {}} error={error} hint={hint} />
    );
    page = mount(field());
    expect(input().labels?.[0]?.textContent).toBe('Name');
    expect(describedBy()).toEqual([]);
    expect(input().hasAttribute('aria-invalid')).toBe(false);
    page.rerender(field('No underscores.', 'As in DNS'));
    expect(input().getAttribute('aria-invalid')).toBe('true');
    expect(describedBy()).toEqual(['No underscores.', 'As in DNS']);
    page.rerender(field('', 'As in DNS'));
    expect(input().hasAttribute('aria-invalid')).toBe(false);
    expect(describedBy()).toEqual(['As in DNS']);
  });

  it.each([
    ['a name', {}, 'off'],
    ['a list of hosts', { rows: 3, mono: true }, 'off'],
    ['sentences', { rows: 3 }, null],
  ])('tells the keyboard of a tablet whether to capitalise %s', (_, props, wanted) => {
    page = mount(<TextField label="n" value="" onChange={() => {}} {...props} />);
    expect(page.get('input, textarea').getAttribute('autocapitalize')).toBe(wanted);
  });
});
