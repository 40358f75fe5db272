import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { topology } from '../../testing/topology-builder.ts';
import { deletedHosts } from './deleted-hosts.ts';
import { createDocumentStore } from './document-store.ts';

it('names the hosts that go with a zone, and says nothing of undo or of another design', () => {
  const store = createDocumentStore('a', topology().zones(2).stacked(3).build());
  const said: string[] = [];
  store.subscribe((now, was) => {
    const deleted = deletedHosts(was, now);
    if (deleted !== undefined) said.push(renderMessage(deleted, 'en'));
  });
  store.getState().dispatch({ type: 'add-host' });
  store.getState().undo();
  store.getState().dispatch({ type: 'remove', ids: ['zone-a'], contents: true });
  store.getState().open('b', topology().build());
  expect(said).toEqual(['Deleted hosts master-1 and master-3.']);
});
