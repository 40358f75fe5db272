import { useCallback, type KeyboardEvent } from 'react';
import { message, type Localized } from '../../../design/model/message.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { simulationIn } from '../../store/mode.ts';
import { beginSimulation, toggleAllFailed } from '../../store/simulation.ts';
import { simulateClick } from './interaction/simulate.ts';
import type { Scene } from './scene/use-scene.ts';
import { focusedShapeId } from './use-canvas-keys.ts';
import { startSimulation } from '../../platform/react/start-simulation.ts';

const noFailure: Localized = {
  en: 'An address itself cannot fail. Select the host or load balancer that holds it.',
};

export interface Simulating {
  /** Handles a click on a shape or link: fails or restores it. */
  readonly press: (id: string) => void;
  /** Enter, Space and X do the same on a focused shape. Shift+F10 opens its menu. */
  readonly onKeys: (event: KeyboardEvent) => void;
}

/** Handles clicks and keys on the canvas during a simulation, or starts one. */
export function useSimulate({ index, layout }: Scene): Simulating {
  const workspace = useWorkspace();
  const { session } = workspace;
  const { run: escape } = useAction('clear-selection');
  const press = useCallback(
    (id: string) => {
      const { simulate, notify } = session.getState();
      const running = simulationIn(session.getState());
      const shape = layout.shapes.get(id);
      const hosts = shape?.hosts ?? shape?.service?.hosts;
      const start = running ?? beginSimulation();
      if (start.firstCutLocation !== null) {
        // Imported only now, so that the canvas does not wait for the failure model at its start.
        void import('../../../verdict/analysis/scenario/cut-links.ts').then(({ withWorseLeader }) =>
          simulate((now) => simulateClick(index, now, id, withWorseLeader) ?? now),
        );
        return;
      }
      const next = hosts
        ? toggleAllFailed(start, hosts[0] ? hosts : [id])
        : simulateClick(index, start, id);
      if (next === undefined) notify('info', message(noFailure));
      else if (running === null) startSimulation(workspace, next);
      else simulate(() => next);
    },
    [index, layout, session, workspace],
  );
  const onKeys = useCallback(
    (event: KeyboardEvent) => {
      const id = focusedShapeId(event.target);
      if (id === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.shiftKey && event.key === 'F10') {
        // Sends `contextmenu` itself, because browsers on macOS have no key for it.
        event.preventDefault();
        const { left, top } = (event.target as Element).getBoundingClientRect();
        const place = { bubbles: true, cancelable: true, clientX: left + 16, clientY: top + 16 };
        event.target.dispatchEvent(new PointerEvent('contextmenu', place));
      }
      if (!['Enter', ' ', 'x', 'X', 'Escape'].includes(event.key)) return;
      // Stops the event. React Flow would pan on Space, select on Enter, and deselect on Escape
      // before the page can decide what Escape closes.
      event.preventDefault();
      event.stopPropagation();
      if (event.key === 'Escape') escape();
      else if (!event.repeat) press(id);
    },
    [press, escape],
  );
  return { press, onKeys };
}
