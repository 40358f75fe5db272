import type { Bar, Card, CardLink, LineColour } from './table.ts';

/** Sources that reach the same cards in the same way. They share one line, a bus. */
export interface LinkGroup {
  readonly sources: readonly (Bar | Card)[];
  readonly targets: readonly Card[];
  readonly colour: LineColour;
  readonly standby: ReadonlySet<Card>;
  readonly peers: boolean;
  /** Sources that get no requests until they take over. */
  readonly idle: ReadonlySet<Bar | Card>;
  readonly ports: ReadonlyMap<Card, number | undefined>;
}

/** Load balancers that all links reach only on standby. */
export function idleBalancers(links: readonly CardLink[]): ReadonlySet<Bar | Card> {
  const into = groupedBy(
    links.filter(({ to }) => to.row === 'load-balancer'),
    ({ to }) => to,
  );
  return new Set(
    [...into.values()].flatMap((own) =>
      own.every(({ standby }) => standby) ? own.map(({ to }) => to) : [],
    ),
  );
}

export function groupLinks(
  links: readonly CardLink[],
  idle: ReadonlySet<Bar | Card> = new Set(),
): readonly LinkGroup[] {
  const bySource = groupedBy(links, ({ from, colour, peers }) => `${from.id} ${colour} ${peers}`);
  const alike = groupedBy([...bySource.values()], (own) => {
    const targets = own.map(({ to, standby }) => `${to.id} ${standby}`).toSorted();
    return [own[0]?.colour, own[0]?.peers, ...targets].join('|');
  });
  return Array.from(alike.values(), (lists) => {
    const [first = []] = lists;
    return {
      sources: lists.flatMap(([link]) => (link === undefined ? [] : [link.from])),
      targets: first.map(({ to }) => to),
      colour: first[0]?.colour ?? 'line',
      standby: new Set(first.flatMap(({ to, standby }) => (standby ? [to] : []))),
      peers: first[0]?.peers ?? false,
      idle,
      ports: new Map(first.map(({ to, port }) => [to, port])),
    };
  });
}

export function groupedBy<T>(
  items: readonly T[],
  keyOf: (item: T) => unknown,
): ReadonlyMap<unknown, T[]> {
  const groups = new Map<unknown, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}
