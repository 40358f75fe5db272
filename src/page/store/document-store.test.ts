import { describe, expect, it } from 'vitest';
import { blankTopology } from '../../design/model/blank-topology.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { renderMessage } from '../../design/model/message.ts';
import { emptyTopology } from '../../design/model/topology.ts';
import { createDocumentStore } from './document-store.ts';

const setUp = () => createDocumentStore('design-1', emptyTopology('test'));

describe('createDocumentStore', () => {
  it('undoes and redoes, and returns the name of the step', () => {
    const store = setUp();
    store.getState().dispatch({ type: 'add-host', name: 'alpha' });
    expect(store.getState().topology.hosts.map((host) => host.name)).toEqual(['alpha']);
    const undone = store.getState().undo();
    expect(undone && renderMessage(undone, 'en')).toContain('alpha');
    expect(store.getState().topology.hosts).toEqual([]);
    store.getState().redo();
    expect(store.getState().topology.hosts).toHaveLength(1);
    expect(store.getState().revision).toBe(3);
  });

  it('changes nothing when a command is refused', () => {
    const store = setUp();
    const before = store.getState();
    const result = before.dispatch({ type: 'rename', id: 'nobody', name: 'x' });
    expect(result.ok).toBe(false);
    expect(store.getState()).toBe(before);
  });

  it('merges edits with the same key into one step', () => {
    const store = setUp();
    const { dispatch } = store.getState();
    dispatch({ type: 'add-host', name: 'a' });
    const id = store.getState().topology.hosts[0]?.id ?? '';
    for (const name of ['b', 'bc', 'bcd']) {
      dispatch({ type: 'rename', id, name }, { mergeKey: 'name' });
    }
    expect(store.getState().history.past).toHaveLength(2);
    expect(store.getState().undo()).toMatchObject({ data: { name: 'bcd' } });
    expect(store.getState().topology.hosts[0]?.name).toBe('a');
  });

  it('opens another design with an empty history', () => {
    const store = setUp();
    store.getState().dispatch({ type: 'add-host' });
    store.getState().open('design-2', emptyTopology('other'));
    expect(store.getState().undo()).toBeUndefined();
    expect(store.getState().topology.metadata.name).toBe('other');
  });

  it('puts earlier steps under those made since the design was opened', () => {
    const before = setUp();
    before.getState().dispatch({ type: 'add-host', name: 'alpha' });
    const { topology, history } = before.getState();

    const store = createDocumentStore('design-1', topology);
    store.getState().dispatch({ type: 'add-host', name: 'beta' });
    store.getState().recall(topology, history);
    expect(store.getState().undo()).toMatchObject({ data: { name: 'beta' } });
    store.getState().undo();
    expect(store.getState().topology.hosts).toEqual([]);

    // `recall` must ignore steps stored for a different state, because undoing them would lose the
    // edits in between.
    const other = createDocumentStore('design-1', topology);
    other.getState().dispatch({ type: 'add-host', name: 'beta' });
    other.getState().recall(emptyTopology('other'), history);
    expect(other.getState().history.past).toHaveLength(1);
  });
});

it('gives a switch in another tab its own undo step', () => {
  const start = blankTopology();
  const withSettings = (settings: Partial<Cluster>) => ({
    ...start,
    cluster: { ...start.cluster, ...settings },
  });
  const [named, switched] = [
    withSettings({ clusterName: 'a' }),
    withSettings({ clusterName: 'a', installer: 'k3s' }),
  ];
  const store = createDocumentStore('design', start);
  for (const each of [named, switched, withSettings({ installer: 'k3s' })])
    store.getState().follow(each);
  expect(store.getState().history.past.map((step) => step.topology)).toEqual([
    start,
    named,
    switched,
  ]);
});
