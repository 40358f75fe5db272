// @vitest-environment jsdom
import { act, useState, type ReactElement } from 'react';
import { afterEach, describe, expect, it } from 'vitest';
import { click, mount, press, type Mounted } from './testing/mount.ts';
import type { SheetStop } from './sheet-stops.ts';
import { SplitPane, type SplitPaneProps } from './split-pane.tsx';

function Held(props: Partial<SplitPaneProps>): ReactElement {
  const [size, setSize] = useState(200);
  const [collapsed, setCollapsed] = useState(false);
  return (
    <SplitPane
      label="Palette width"
      min={100}
      max={300}
      first={<p>palette</p>}
      second={<p>canvas</p>}
      {...props}
      size={size}
      onSizeChange={setSize}
      collapsed={collapsed}
      onCollapsedChange={setCollapsed}
    />
  );
}

let page: Mounted;
afterEach(() => page.unmount());

const separator = (): HTMLElement => page.get('[role=separator]');
const size = (): string | null => separator().getAttribute('aria-valuenow');

describe('the separator', () => {
  it('has an orientation and a value for screen readers', () => {
    page = mount(<Held />);
    expect(separator().getAttribute('aria-orientation')).toBe('vertical');
    expect(separator().getAttribute('aria-valuemax')).toBe('300');
    const pane = document.getElementById(separator().getAttribute('aria-controls') ?? '');
    expect(pane?.textContent).toBe('palette');
    expect(pane?.style.width).toBe('200px');
  });

  it('moves with the arrow keys, within its bounds', () => {
    page = mount(<Held />);
    press(separator(), 'ArrowRight');
    expect(size()).toBe('216');
    press(separator(), 'ArrowLeft', { shiftKey: true });
    expect(size()).toBe('152');
    press(separator(), 'ArrowLeft', { shiftKey: true });
    expect(size()).toBe('100');
    press(separator(), 'End');
    expect(size()).toBe('300');
    press(separator(), 'Home');
    expect(size()).toBe('100');
    expect(press(separator(), 'ArrowUp')).toBe(true);
    expect(size()).toBe('100');
  });

  it('moves in the direction of the arrow, also if it sizes the second pane', () => {
    page = mount(<Held sized="second" orientation="vertical" />);
    press(separator(), 'ArrowUp');
    expect(size()).toBe('216');
    press(separator(), 'ArrowDown');
    press(separator(), 'ArrowDown');
    expect(size()).toBe('184');
  });

  it('collapses and returns with Enter and double click', () => {
    page = mount(<Held />);
    press(separator(), 'Enter');
    expect(size()).toBe('0');
    expect(separator().previousElementSibling?.hasAttribute('hidden')).toBe(true);
    press(separator(), 'ArrowRight');
    expect(size()).toBe('0');
    act(() => void separator().dispatchEvent(new MouseEvent('dblclick', { bubbles: true })));
    expect(size()).toBe('200');
  });
});

it('is hidden if one pane covers the other, which is then inert', () => {
  page = mount(<Held sized="second" cover />);
  expect(separator().hidden).toBe(true);
  expect(page.get('p').parentElement?.hasAttribute('inert')).toBe(true);
});

describe('a sheet', () => {
  function Sheet(): ReactElement {
    const [stop, setStop] = useState<SheetStop | null>(null);
    return (
      <>
        <SplitPane
          label="Sheet height"
          orientation="vertical"
          sized="second"
          size={200}
          min={0}
          max={0}
          onSizeChange={() => {}}
          collapsed={stop === null}
          sheet={{ stop: stop ?? 'half', onStopChange: setStop }}
          first={<p>canvas</p>}
          second={<p>problems</p>}
        />
        <button onClick={() => setStop('half')}>open</button>
      </>
    );
  }

  it('takes the focus, moves from stop to stop, and restores the focus', () => {
    page = mount(<Sheet />);
    const opener = page.get('button');
    act(() => opener.focus());
    click(opener);
    expect(document.activeElement?.textContent).toBe('problems');
    expect(size()).toBe('55');
    press(separator(), 'ArrowUp');
    expect(size()).toBe('100');
    expect(page.get('p').parentElement?.hasAttribute('inert')).toBe(true);
    press(separator(), 'ArrowDown');
    press(separator(), 'ArrowDown');
    expect(size()).toBe('28');
    press(separator(), 'ArrowDown');
    expect(page.all('[role=separator]')).toEqual([]);
    expect(document.activeElement).toBe(opener);
  });
});
