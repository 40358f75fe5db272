import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../model/message.ts';
import type { Host, Topology } from '../model/topology.ts';
import { describeChanges } from './describe-changes.ts';
import { diffTopologies } from './diff-topologies.ts';
import { listChanges } from './list-changes.ts';
import { cherryPickChange } from './take-changes.ts';

const before = topology().stacked(3).workers(1).build();
const worker = before.components.find(({ kind }) => kind === 'worker')!;
const old = before.hosts.find(({ id }) => id === worker.host)!;
const other = { name: 'lb-9', addresses: ['10.9.9.9'] };

/** The design with `host` under the id of the worker's host. A new role takes the worker's id. */
function withHost(host: Partial<Host>, hasNewRole = true): Topology {
  const role = {
    ...topology().loadBalancers(1).build().components[0]!,
    id: worker.id,
    host: old.id,
  };
  return {
    ...before,
    hosts: before.hosts.map((each) => (each === old ? { ...old, ...host } : each)),
    components: before.components.map((each) => (each === worker && hasNewRole ? role : each)),
    metadata: { ...before.metadata, description: 'Another change' },
  };
}

const hostChanges = (after: Topology): string[] =>
  diffTopologies(before, after).elements.flatMap(({ id, change }) => (id === old.id ? change : []));

it('tells two hosts with one id apart if name and address differ', () => {
  expect(hostChanges(withHost(other))).toEqual(['added', 'removed']);
  expect(hostChanges(withHost(other, false))).toEqual(['added', 'removed']);
  expect(hostChanges(withHost({ name: other.name }))).toEqual(['changed']);
  expect(hostChanges(withHost({ addresses: other.addresses }))).toEqual(['changed']);
});

it('shows a new name in a sketch without addresses as a change', () => {
  const [was, is] = ['a', 'b'].map((name) => withHost({ name, addresses: [] }, false));
  expect(diffTopologies(was!, is!).elements).toMatchObject([{ change: 'changed' }]);
});

it('shows no component as moved or renamed if a new host’s component has its id', () => {
  const after: Topology = {
    ...before,
    hosts: before.hosts.map((each) => (each === old ? { ...old, ...other, id: 'new' } : each)),
    components: before.components.map((it) => (it === worker ? { ...it, host: 'new' } : it)),
  };
  const changes = diffTopologies(before, after).elements.map(({ change }) => change);
  expect(changes).toEqual(['added', 'removed', 'added', 'removed']);
  const { key } = listChanges(before, after)[0]!;
  expect(cherryPickChange(before, after, key).topology).toEqual(after);
});

it('lists each of the two hosts with its roles', () => {
  const after = withHost(other);
  const rows = describeChanges(listChanges(before, after), before, after).flatMap(
    ({ name, event }) =>
      event ? `${renderMessage(name, 'en')} ${renderMessage(event, 'en')}` : [],
  );
  expect(rows).toEqual(['lb-9 Added: load balancer', `${old.name} Removed: worker`]);
});

it('takes the two changes together, and keeps the ids', () => {
  const after = withHost(other);
  for (const { key } of listChanges(before, after).slice(0, 2)) {
    const { topology: taken, along } = cherryPickChange(before, after, key);
    expect([along, taken.hosts, taken.components]).toEqual([1, after.hosts, after.components]);
    expect(taken.metadata).toEqual(before.metadata);
  }
});
