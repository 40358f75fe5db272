// @vitest-environment jsdom
import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { showInWorkspace } from '../../../app/testing/show-in-workspace.tsx';
import { typingPause } from '../../../store/calm-design.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { useScene } from './use-scene.ts';

test('the canvas renders after a pause in typing, and not for each letter', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const design = topology().stacked(3).build();
  const id = design.hosts[0]?.id ?? '';
  const drawn: unknown[] = [];
  function Canvas(): null {
    drawn.push(useScene().nodes.find((node) => node.id === id)?.data.name);
    return null;
  }
  const { document } = showInWorkspace(design, () => <Canvas />);
  drawn.length = 0;
  for (const name of ['a', 'ab', 'abc', 'abcd']) {
    act(() => void document.getState().dispatch({ type: 'rename', id, name }, { mergeKey: id }));
  }
  act(() => void vi.advanceTimersByTime(typingPause));
  expect(drawn).toEqual(['a', 'abcd']);
});
