import { describe, expect, it } from 'vitest';
import { addComponentCommand, linksAsText, runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage, verbatim } from '../model/message.ts';
import type { Topology } from '../model/topology.ts';
import { describeChanges } from './describe-changes.ts';
import { listChanges } from './list-changes.ts';
import { cherryPickChange } from './take-changes.ts';

const mine = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();

function changeRows(before: Topology, after: Topology): string[] {
  return describeChanges(listChanges(before, after), before, after).map(({ name, event, values }) =>
    [
      name,
      event ?? [],
      ...values.flatMap((value) => [value.field ?? [], value.before, value.after]),
    ]
      .flat()
      .map((part) => renderMessage(verbatim(part), 'en'))
      .join(' | '),
  );
}

function applyMatchingChange(target: Topology, source: Topology, row: RegExp) {
  const at = changeRows(target, source).findIndex((each) => row.test(each));
  return cherryPickChange(target, source, listChanges(target, source)[at]?.key ?? 'missing');
}

const setAddress = (id: string, value: string) =>
  ({ type: 'update-element', collection: 'hosts', id, patch: { addresses: [value] } }) as const;

describe('a change', () => {
  it('is one property or one move, so that each can be decided alone', () => {
    const theirs = runCommands(
      mine,
      { type: 'move-host', host: 'host-lb2', failureDomain: 'zone-c' },
      setAddress('host-lb2', '10.0.0.77'),
    );
    expect(changeRows(mine, theirs)).toEqual([
      'lb-2 | zone-b | zone-c',
      'lb-2 | IP addresses | 10.0.0.15 | 10.0.0.77',
    ]);
    const { topology: moved, isAll } = applyMatchingChange(mine, theirs, /zone-c/);
    expect(isAll).toBe(false);
    expect(changeRows(mine, moved)).toEqual(['lb-2 | zone-b | zone-c']);
  });

  it('is a whole host with its components, links and memberships', () => {
    const theirs = runCommands(
      mine,
      { type: 'remove', ids: ['host-m3', 'host-lb2'] },
      setAddress('host-m1', '10.0.0.77'),
    );
    expect(changeRows(mine, theirs).slice(1)).toEqual([
      'master-3 | Removed: master, etcd member',
      'lb-2 | Removed: load balancer',
    ]);
    const back = applyMatchingChange(
      applyMatchingChange(theirs, mine, /^master-3/).topology,
      mine,
      /^lb-2/,
    ).topology;
    expect(changeRows(mine, back)).toHaveLength(1);
    expect(linksAsText(back).toSorted()).toEqual(linksAsText(mine).toSorted());
    expect(back.etcdClusters).toEqual(mine.etcdClusters);
    expect(back.endpoints).toEqual(mine.endpoints);
  });

  it('links two new hosts when the second one is taken', () => {
    const grown = runCommands(
      mine,
      addComponentCommand('load-balancer'),
      addComponentCommand('control-plane'),
    );
    const theirs = runCommands(grown, setAddress('host-m1', '10.0.0.77'));
    const first = applyMatchingChange(mine, theirs, /Added: load balancer/);
    expect(first.along).toBe(0);
    const both = applyMatchingChange(first.topology, theirs, /Added: master/).topology;
    expect(linksAsText(both).toSorted()).toEqual(linksAsText(grown).toSorted());
  });

  it('brings along the zone that it needs, and the hosts that leave a removed zone', () => {
    const zoned = runCommands(mine, { type: 'add-failure-domain', kind: 'zone', name: 'new' });
    const failureDomain = zoned.failureDomains.at(-1)?.id ?? '';
    const theirs = runCommands(
      zoned,
      { type: 'move-host', host: 'host-lb2', failureDomain },
      setAddress('host-m1', '10.0.0.77'),
    );
    const accepted = applyMatchingChange(mine, theirs, /^lb-2/);
    expect(accepted.along).toBe(1);
    expect(changeRows(accepted.topology, theirs)).toEqual([expect.stringMatching(/^master-1/)]);
    const undone = applyMatchingChange(theirs, mine, /^new/);
    expect(undone.along).toBe(1);
    expect(changeRows(mine, undone.topology)).toEqual([expect.stringMatching(/^master-1/)]);
  });

  it('keeps unknown what nobody has said about a new host', () => {
    const grown = runCommands(
      mine,
      addComponentCommand('worker'),
      setAddress('host-m1', '10.0.0.77'),
    );
    const unknown = [{ fact: 'address', element: grown.hosts.at(-1)?.id ?? '' }];
    const theirs = { ...grown, checks: { ...grown.checks, unknown } };
    expect(changeRows(mine, theirs)).toHaveLength(2);
    expect(applyMatchingChange(mine, theirs, /Added: worker/).topology.checks.unknown).toEqual(
      unknown,
    );
  });
});

it('ignores the ids of links, and lists another order of zones as the layout', () => {
  const links = mine.links.map((link, at) => ({ ...link, id: mine.links.at(at - 1)?.id ?? '' }));
  expect(changeRows(mine, { ...mine, links })).toEqual([]);
  const reordered = { ...mine, failureDomains: mine.failureDomains.toReversed() };
  expect(changeRows(mine, reordered)).toEqual(['Positions on the canvas | Changed']);
});
