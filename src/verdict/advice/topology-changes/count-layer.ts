import type { Command } from '../../../design/commands/command.ts';
import { Draft } from '../../diagnostics/support/draft.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Component } from '../../../design/model/topology.ts';
import { copyHostOf } from './copy-host.ts';

const texts = localizedTexts({
  more: 'Add {count} {count|host|hosts} like {name}',
  less: 'Remove {names}',
});

/** Components that a host has for one purpose: a master and its etcd member. */
const together: ReadonlySet<string> = new Set(['control-plane', 'etcd']);

/**
 * Returns the edit that adds a host to a layer, in the zone with the fewest of it. etcd grows by two
 * members, because an even number tolerates no more failures.
 * @param ids the components of the layer
 */
export function oneMore(index: TopologyIndex, ids: readonly string[]): Command | undefined {
  const members = componentsOf(index, ids);
  const like = members.at(-1);
  if (like === undefined) return undefined;
  const known = new Set(ids);
  const others = new Set(
    index.topology.components.flatMap(({ id, kind }) =>
      kind === like.kind && !known.has(id) ? [id] : [],
    ),
  );
  const draft = new Draft(index);
  const count = stepFor(index, members);
  for (let left = count; left > 0; left -= 1) {
    const { components } = draft.index.topology;
    copyHostOf(
      draft,
      components.filter(({ id, kind }) => kind === like.kind && !others.has(id)),
    );
  }
  const { commands } = draft;
  const label = message(texts.more, { count, name: like.name });
  return commands && { type: 'batch', label, commands };
}

/**
 * Returns the edit that takes a host from the zone that has the most of a layer. Undefined if
 * nothing would be left.
 */
export function oneLess(index: TopologyIndex, ids: readonly string[]): Command | undefined {
  const members = [...componentsOf(index, ids)];
  const count = stepFor(index, members);
  if (members.length <= count) return undefined;
  const gone: Component[] = [];
  for (let left = count; left > 0; left -= 1) {
    const zoneOf = ({ host }: Component): string => index.hosts.get(host)?.failureDomain ?? '';
    const inZone = (of: Component): number =>
      members.filter((each) => zoneOf(each) === zoneOf(of)).length;
    const most = Math.max(...members.map(inZone));
    const last = members.findLastIndex((each) => inZone(each) === most);
    gone.push(...members.splice(last, 1));
  }
  const label = message(texts.less, { names: gone.map(({ name }) => name) });
  const removed = gone.map(({ id, host }) => {
    const there = index.componentsOnHost.get(host) ?? [];
    return there.every((each) => each.id === id || together.has(each.kind)) ? host : id;
  });
  return { type: 'batch', label, commands: [{ type: 'remove', ids: removed }] };
}

function componentsOf(index: TopologyIndex, ids: readonly string[]): readonly Component[] {
  return ids.flatMap((id) => index.components.get(id) ?? []);
}

/** Two if the hosts have voters and their number is odd, so that it stays odd. */
function stepFor(index: TopologyIndex, members: readonly Component[]): 1 | 2 {
  const vote = members.some(({ host }) =>
    (index.componentsOnHost.get(host) ?? []).some(({ kind }) => kind === 'etcd'),
  );
  return vote && members.length % 2 === 1 ? 2 : 1;
}
