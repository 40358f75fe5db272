import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage, verbatim } from '../../design/model/message.ts';
import { topology } from '../../testing/topology-builder.ts';
import { planSwitchOption } from '../../advice/switches/switch-options.ts';
import { deletedHostsMessage } from './deleted-hosts-message.ts';
import { createDocumentStore } from './document-store.ts';

it('names the hosts that go with a zone, and says nothing of undo or of another design', () => {
  const store = createDocumentStore('a', topology().zones(2).stacked(3).build());
  const said: string[] = [];
  store.subscribe((now, was) => {
    const deleted = deletedHostsMessage(was, now);
    if (deleted !== undefined) said.push(renderMessage(deleted, 'en'));
  });
  store.getState().dispatch({ type: 'add-host' });
  store.getState().undo();
  store.getState().dispatch({ type: 'remove', ids: ['zone-a'], contents: true });
  store.getState().open('b', topology().build());
  expect(said).toEqual(['Deleted zone-a and hosts master-1 and master-3.']);
});

it('names many hosts as a range, and the masters that the same edit adds', () => {
  const store = createDocumentStore('a', topology().stacked(1).workers(5).build());
  const was = store.getState();
  was.dispatch({
    type: 'restore-version',
    label: verbatim('Edit'),
    topology: topology().stacked(3).build(),
  });
  expect(renderMessage(deletedHostsMessage(was, store.getState())!, 'en')).toBe(
    'Deleted 5 hosts (worker-1 … worker-5). Added 2 masters on master-2, master-3.',
  );
});

it('counts the notes that go with a host', () => {
  const store = createDocumentStore('a', topology().stacked(3).build());
  store.getState().dispatch({ type: 'add-note', text: 'Ask about disks', on: 'host-m1' });
  const was = store.getState();
  was.dispatch({ type: 'remove', ids: ['host-m1'] });
  expect(renderMessage(deletedHostsMessage(was, store.getState())!, 'en')).toBe(
    'Deleted host master-1. Also deleted 1 note.',
  );
});

it('names only the addresses of hosts that become appliances', () => {
  const design = topology().zones(2).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const store = createDocumentStore('a', design);
  const was = store.getState();
  was.dispatch(planSwitchOption(indexTopology(design), [], 'software', 'external', [])!.command);
  expect(renderMessage(deletedHostsMessage(was, store.getState())!, 'en')).toMatch(
    /^These addresses were removed, because .* an appliance’s devices: 10\.0\.0\.11, 10\.0\.0\.12\.$/,
  );
});
