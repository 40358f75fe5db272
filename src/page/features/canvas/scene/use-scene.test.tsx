// @vitest-environment jsdom
import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { showInWorkspace } from '../../../app/testing/show-in-workspace.tsx';
import { heldUndoPause } from '../../../store/calm-design.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { useScene } from './use-scene.ts';

test('the canvas renders after a pause in a held undo, and not for each step', () => {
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
  for (const name of ['a', 'b', 'c', 'd'])
    act(() => void document.getState().dispatch({ type: 'rename', id, name }));
  act(() => void vi.advanceTimersByTime(heldUndoPause));
  drawn.length = 0;
  for (let step = 0; step < 3; step += 1) act(() => void document.getState().undo());
  act(() => void vi.advanceTimersByTime(heldUndoPause));
  expect(drawn).toEqual(['c', 'a']);
});
