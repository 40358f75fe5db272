// @vitest-environment jsdom
import { expect, it, onTestFinished, vi } from 'vitest';
import { fatalLossRule } from '../../../design/model/requirements/waivers.ts';
import { message } from '../../../design/model/message.ts';
import { inEnglish } from '../../../testing/verdict/tell-scenario.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import type { Toast } from '../../ui/toast.tsx';
import { showNoticesAsToasts } from './show-notices.ts';

function start(builder = topology().stacked(1).workers(1)) {
  const design = builder.with(({ checks }) =>
    checks.waivers.push({
      rule: fatalLossRule,
      element: 'host-m1',
      severity: 'off',
      reason: 'Lab',
    }),
  );
  const stores = {
    document: createDocumentStore('id', design.build()),
    session: createSessionStore(),
  };
  const shown = new Map<string, Toast>();
  const toasts = {
    show: (toast: Toast): string => (shown.set(toast.id ?? '', toast), toast.id ?? ''),
    dismiss: (id: string): void => void shown.delete(id),
  };
  onTestFinished(showNoticesAsToasts(stores, { toasts, say: inEnglish, edit: () => undefined }));
  return {
    store: stores.document.getState(),
    session: stores.session.getState(),
    texts: () =>
      Array.from(shown.values(), ({ title, text, action }) => [title, text, action?.label]),
  };
}

const repaired = message({ en: 'Repaired.' });

it('shows one toast for a repair that deletes a host and later ends an acceptance', async () => {
  const { store, session, texts } = start();
  store.dispatch({ type: 'remove', ids: ['host-w1'] });
  expect(texts()).toEqual([['Deleted host worker-1.', undefined, 'Undo']]);
  session.notify('info', repaired);
  await Promise.resolve();
  store.amend([{ type: 'update-settings', part: 'checks', patch: { waivers: [] } }]);
  expect(texts()).toEqual([
    ['Repaired.', expect.stringContaining('risk of losing master-1'), 'Undo'],
  ]);
  store.undo();
  expect(texts()).toEqual([]);
});

it('closes an informing toast when a later gesture opens a panel, but keeps a warning', () => {
  const { session, texts } = start();
  session.notify('ok', repaired);
  session.notify('warning', message({ en: 'Refused.' }));
  session.set({ panel: 'problems' });
  expect(texts()).toHaveLength(2);
  dispatchEvent(new Event('pointerdown'));
  session.set({ panel: 'hosts' });
  expect(texts()).toEqual([['Refused.', undefined, undefined]]);
});

it('shows a failed save until saving works again', () => {
  const { session, texts } = start();
  session.set({ saveFailure: message({ en: 'Refused.' }) });
  expect(texts()).toEqual([['Refused.', undefined, undefined]]);
  session.set({ saveFailure: null });
  expect(texts()).toEqual([]);
});

it('names a host that keeps its address in an empty routed site, unless the move is undone', async () => {
  const routed = topology()
    .zones(3)
    .stacked(2)
    .with(({ hosts }) => void (hosts[1]!.addresses = ['10.2.0.5']));
  const { store, texts } = start(routed);
  const move = { type: 'move-host', host: 'host-m2', failureDomain: 'zone-c' } as const;
  store.dispatch(move);
  store.undo();
  await vi.dynamicImportSettled();
  expect(texts()).toEqual([]);
  store.dispatch(move);
  await vi.dynamicImportSettled();
  expect(texts()).toEqual([
    ['master-2 keeps 10.2.0.5, which may not work in zone-c.', undefined, 'Undo'],
  ]);
});

it('closes the error about a file when a later one opens, but not when one of the same drop does', () => {
  const { store, session, texts } = start();
  session.notify('error', message({ en: 'Refused.' }));
  store.open('second', topology().stacked(3).build());
  expect(texts()).toHaveLength(1);
  dispatchEvent(new Event('drop'));
  store.open('third', topology().stacked(5).build());
  expect(texts()).toEqual([]);
});
