import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { ComponentKind } from '../../design/model/topology.ts';
import type { GoalChoice } from './choose.ts';
import type { Goal } from './goal.ts';

const texts = localizedTexts({
  'load-balancer': 'Load balancers: {names}',
  'control-plane': 'Masters: {names}',
  etcd: 'etcd: {names}',
  spread: 'Hosts: {zones}',
  inZone: '{count} in {zone}',
  unused: 'Not needed: {names}',
});

const roles = [
  'load-balancer',
  'control-plane',
  'etcd',
] as const satisfies readonly ComponentKind[];

/**
 * Lists the user's existing hosts by the role that they get, and the unused ones. Empty if the goal
 * has no existing hosts.
 */
export function describeHostRoles(
  { design: { hosts, components } }: GoalChoice,
  { zones }: Goal,
): readonly Message[] {
  const existing = zones.flatMap((zone) => zone.hosts ?? []).map(({ name }) => name);
  if (existing.length === 0) return [];
  const used = new Set(hosts.map(({ name }) => name));
  const unused = existing.filter((name) => !used.has(name));
  return [
    ...roles.flatMap((role): Message[] => {
      const there = new Set(components.filter(({ kind }) => kind === role).map(({ host }) => host));
      const names = hosts.filter(({ id }) => there.has(id)).map(({ name }) => name);
      return names.length === 0 ? [] : [message(texts[role], { names })];
    }),
    ...(unused.length === 0 ? [] : [message(texts.unused, { names: unused })]),
  ];
}

/**
 * Returns the host count per zone, which the preview picture does not label: “Hosts: 2 in FRA, 2 in
 * MUC, 1 in BER”. Undefined without zones.
 */
export function describeHostsPerZone({
  design: { hosts, failureDomains },
}: GoalChoice): Message | undefined {
  const zones = failureDomains.flatMap(({ id, name }) => {
    const count = hosts.filter(({ failureDomain }) => failureDomain === id).length;
    return count === 0 ? [] : [message(texts.inZone, { count, zone: name })];
  });
  return zones.length === 0 ? undefined : message(texts.spread, { zones });
}
