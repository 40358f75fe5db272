// @vitest-environment jsdom
import { useState, type ReactElement } from 'react';
import { expect, it } from 'vitest';
import { emptyTopology, type ProgramOption } from '../../../design/model/topology.ts';
import { click, enterText, type Mounted } from '../../ui/testing/mount.ts';
import { ProgramOptions } from './program-options.tsx';
import { showInWorkspace } from '../../app/testing/show-in-workspace.tsx';

let stored: readonly ProgramOption[] = [];

function StatefulOptions({ start }: { start: readonly ProgramOption[] }): ReactElement {
  const [value, setValue] = useState(start);
  return (
    <ProgramOptions
      label="Options"
      value={value}
      write={(next) => {
        stored = next;
        setValue(next);
        return undefined;
      }}
    />
  );
}

function renderOptions(start: readonly ProgramOption[]): Mounted {
  stored = start;
  return showInWorkspace(emptyTopology('one'), () => <StatefulOptions start={start} />);
}

const findButton = (shown: Mounted, name: string): HTMLElement => {
  const found = shown
    .all('button')
    .find((each) => (each.getAttribute('aria-label') ?? each.textContent) === name);
  if (found === undefined) throw new Error(`no button ${name}`);
  return found;
};

it('stores a new flag once it has a name, and keeps the focus', () => {
  const shown = renderOptions([]);
  click(findButton(shown, 'Add flag'));
  expect(stored).toEqual([]);
  const input = shown.get('input');
  expect(document.activeElement).toBe(input);
  enterText(input, '--s');
  enterText(shown.get('input'), 'snapshot-count');
  expect(stored).toEqual([{ name: 'snapshot-count', value: '' }]);
  expect(document.activeElement).toBe(input);
  enterText(shown.all('input')[1]!, '10000');
  expect(stored).toEqual([{ name: 'snapshot-count', value: '10000' }]);
});

it('splits a flag that is typed as on a command line', () => {
  const shown = renderOptions([]);
  click(findButton(shown, 'Add flag'));
  enterText(shown.get('input'), '--runtime-config=api/all=true');
  expect(stored).toEqual([{ name: 'runtime-config', value: 'api/all=true' }]);
});

it('explains the format of a name, and refuses others', () => {
  const shown = renderOptions([{ name: 'pre-vote', value: 'true' }]);
  enterText(shown.get('input'), 'ETCD_PRE_VOTE');
  expect(stored).toEqual([{ name: 'pre-vote', value: 'true' }]);
  expect(shown.container.textContent).toContain('Use lower-case letters, digits and dashes');
});

it('removes one of several flags', () => {
  const shown = renderOptions([
    { name: 'a', value: '1' },
    { name: 'b', value: '2' },
  ]);
  click(findButton(shown, 'Remove a'));
  expect(stored).toEqual([{ name: 'b', value: '2' }]);
});
