import { expect, it } from 'vitest';
import { fatalLossRule } from '../../../design/model/requirements/waivers.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { assessDesign } from '../../platform/jobs/assess.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { endAcceptancesAfterEdits } from './end-acceptances.ts';

const repair = { type: 'move-host', host: 'host-m3', failureDomain: 'zone-c' } as const;

function acceptedRooms() {
  const design = topology()
    .zones(2)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .oneSegment()
    .zones(1)
    .with(({ checks }) =>
      checks.waivers.push({
        rule: fatalLossRule,
        element: 'zone-a',
        severity: 'off',
        reason: 'Old',
      }),
    );
  const [document, session] = [createDocumentStore('id', design.build()), createSessionStore()];
  endAcceptancesAfterEdits({ document, session });
  return {
    store: document.getState(),
    reasons: () => document.getState().topology.checks.waivers.map(({ reason }) => reason),
    /** Returns a function that delivers the assessment of the present design. */
    assess() {
      const assessment = runToEnd(assessDesign(document.getState()));
      return () => session.getState().set({ assessment });
    },
  };
}

it('ends an acceptance inside the undo step of its repair', () => {
  const { store, reasons, assess } = acceptedRooms();
  store.dispatch(repair);
  assess()();
  expect(reasons()).toEqual([]);
  store.undo();
  expect([reasons(), store.undo()]).toEqual([['Old'], undefined]);
  store.redo();
  expect(reasons()).toEqual([]);
});

it('ends nothing after loading, or after a redo', () => {
  const { store, reasons, assess } = acceptedRooms();
  store.dispatch(repair, { isLoad: true });
  assess()();
  store.undo();
  store.redo();
  assess()();
  expect(reasons()).toEqual(['Old']);
});

it('ignores the assessment of an earlier design', () => {
  const { store, reasons, assess } = acceptedRooms();
  store.dispatch(repair);
  const deliver = assess();
  store.dispatch({ ...repair, failureDomain: 'zone-a' });
  deliver();
  expect(reasons()).toEqual(['Old']);
});
