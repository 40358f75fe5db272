// @vitest-environment jsdom
import * as fc from 'fast-check';
import { act, useState, type ReactElement } from 'react';
import { describe, expect, it, vi } from 'vitest';
import { message, renderOnPage } from '../../design/model/message.ts';
import { emptyTopology } from '../../design/model/topology.ts';
import { showInWorkspace, type ShownPart } from '../app/testing/show-in-workspace.tsx';
import { click, enterText, press, type } from '../ui/testing/mount.ts';
import { DraftField } from './draft-field.tsx';
import { NumberField } from './number-field.tsx';
import { commitDrafts } from './open-drafts.ts';
import { TagListField } from './tag-list-field.tsx';
import { useDocument, useWorkspace } from '../platform/react/workspace.tsx';

let page: ShownPart;
const show = (part: ReactElement): void => {
  page = showInWorkspace(emptyTopology('old'), () => part);
};
const input = (): HTMLInputElement => page.get('input') as HTMLInputElement;
const toasts = (): string[] =>
  page.session.getState().notices.map((each) => renderOnPage(each.message, 'en'));

/** The design's name. It refuses a text with an exclamation mark. */
function NameField(): ReactElement {
  const { document } = useWorkspace();
  return (
    <DraftField
      label="Name"
      value={useDocument(({ topology }) => topology.metadata.name)}
      write={(name) =>
        name.includes('!')
          ? message({ en: 'Enter a name.' })
          : void document
              .getState()
              .dispatch({ type: 'update-settings', part: 'metadata', patch: { name } })
      }
    />
  );
}

describe('a draft', () => {
  const endings = {
    Enter: () => press(input(), 'Enter'),
    Tab: () => press(input(), 'Tab'),
    blur: () => act(() => input().blur()),
    click: () => click(document.body),
    shortcut: () => act(commitDrafts),
    unload: () => act(() => void dispatchEvent(new Event('beforeunload'))),
    Escape: () => press(input(), 'Escape'),
    undo: () => press(input(), 'z', { ctrlKey: true }),
  };

  it('changes the design once with the whole text, or not at all, and never vanishes unasked', async () => {
    show(<NameField />);
    const ending = fc.constantFrom(...(Object.keys(endings) as (keyof typeof endings)[]));
    const edits = fc.property(fc.stringMatching(/^x[ab !]{0,5}$/), ending, (text, how) => {
      act(() =>
        page.document.getState().open(`${page.document.getState().revision}`, emptyTopology('old')),
      );
      const { revision } = page.document.getState();
      act(() => input().focus());
      for (let end = 1; end <= text.length; end += 1) type(input(), text.slice(0, end));
      expect(page.document.getState().revision).toBe(revision);
      endings[how]();
      const isDiscarded = how === 'Escape' || how === 'undo';
      const isWritten = !isDiscarded && !text.includes('!');
      expect(page.now().metadata.name).toBe(isWritten ? text.trim() : 'old');
      expect(page.document.getState().history.past).toHaveLength(isWritten ? 1 : 0);
      expect(input().value).toBe(isDiscarded ? 'old' : isWritten ? text.trim() : text);
    });
    await fc.assert(edits, { seed: 1, numRuns: 80 });
  });

  it('is quoted in a toast, and not written, if another design opens', () => {
    show(<NameField />);
    type(input(), 'mine');
    act(() => page.document.getState().open('two', emptyTopology('other')));
    expect([page.now().metadata.name, input().value]).toEqual(['other', 'other']);
    expect(toasts()).toEqual([
      'Name: “mine” was not applied. The field closed while you were typing.',
    ]);
  });

  it('leaves Enter and Escape to an input method, and AltGr+Z to the keyboard', () => {
    show(<NameField />);
    type(input(), 'zhu');
    press(input(), 'Enter', { isComposing: true });
    press(input(), 'Escape', { keyCode: 229 });
    press(input(), 'z', { ctrlKey: true, altKey: true });
    expect([page.now().metadata.name, input().value]).toEqual(['old', 'zhu']);
  });

  it('does not erase differing values behind an empty field', () => {
    const write = vi.fn<() => undefined>();
    show(<DraftField label="Name" value="" placeholder="mixed" write={write} />);
    type(input(), 'a');
    enterText(input(), '');
    expect(write).not.toHaveBeenCalled();
  });
});

it('steps a number from its placeholder, and commits when the arrow key is released', () => {
  const write = vi.fn<(value: number | null) => void>();
  show(<NumberField label="Zone" value={null} placeholder="99.9" step={0.01} write={write} />);
  press(input(), 'ArrowUp');
  press(input(), 'ArrowUp');
  expect(write).not.toHaveBeenCalled();
  const release = new KeyboardEvent('keyup', { key: 'ArrowUp', bubbles: true });
  act(() => void input().dispatchEvent(release));
  expect(write.mock.calls).toEqual([[99.92]]);
});

describe('TagListField', () => {
  let stored: readonly string[];
  function Held({ start }: { start: readonly string[] }): ReactElement {
    const [values, setValues] = useState(start);
    return (
      <TagListField
        label="Addresses"
        values={values}
        write={(next) => void setValues((stored = next))}
        errorOf={(value) => (value.startsWith('bad') ? `${value} is no address` : undefined)}
        removeLabel={(value) => `Remove ${value}`}
      />
    );
  }
  const showTags = (...start: string[]): void => show(<Held start={(stored = start)} />);
  const tags = (): (string | null)[] => page.all('li').map((tag) => tag.textContent);

  it('adds values on Enter and blur, and splits the text', () => {
    showTags();
    enterText(input(), '10.0.0.1');
    type(input(), 'fd00::1');
    press(input(), ',');
    expect(stored).toEqual(['10.0.0.1']);
    type(input(), 'fd00::1, 10.0.0.2；10.0.0.3 ');
    act(() => input().focus());
    act(() => input().blur());
    expect(tags()).toEqual(['10.0.0.1', 'fd00::1', '10.0.0.2', '10.0.0.3']);
    expect(input().value).toBe('');
  });

  it('edits the last value after Backspace, and keeps it until the commit', () => {
    showTags('a', 'b');
    press(input(), 'Backspace');
    expect([tags(), input().value, stored]).toEqual([['a'], 'b', ['a', 'b']]);
    press(input(), 'Escape');
    enterText(input(), 'c');
    expect(stored).toEqual(['a', 'b', 'c']);
    press(input(), 'Backspace');
    enterText(input(), 'd');
    expect(stored).toEqual(['a', 'b', 'd']);
    press(input(), 'Backspace');
    type(input(), '');
    press(input(), 'Backspace');
    expect([input().value, stored]).toEqual(['b', ['a', 'b']]);
  });

  it('removes values with a named button and keeps the focus', () => {
    showTags('bad1', '10.0.0.1', '10.0.0.2');
    click(page.get('[aria-label="Remove 10.0.0.1"]'));
    expect(stored).toEqual(['bad1', '10.0.0.2']);
    expect(document.activeElement).toBe(input());
  });

  it('shows the error of each stored value, and refuses a typed one', () => {
    showTags('bad1', '10.0.0.2', 'bad2');
    expect(page.container.textContent).toContain('bad1 is no address\nbad2 is no address');
    enterText(input(), 'bad3');
    expect(page.container.textContent).toContain('bad3 is no address');
    expect([input().value, stored.length]).toEqual(['bad3', 3]);
  });
});
