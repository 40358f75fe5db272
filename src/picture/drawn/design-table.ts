import { portOf } from '../../design/graph/flows.ts';
import { lacksMastersOrEtcd } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { layoutGridOf } from '../../design/layout/grid.ts';
import { layerRowsOf } from '../../design/layout/layer-rows.ts';
import { type LayerKey, layerKeyOf, layerOrder } from '../../design/layout/layers.ts';
import type { Host } from '../../design/model/topology.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import type { ShownService } from '../shown-services.ts';
import { CardWriter, type RowFacts } from './cards.ts';
import {
  buildPictureColumns,
  columnDomainFinder,
  regionsEnclosingColumns,
  captionsInPicture,
} from './columns.ts';
import { endpointBarOf, targetWithoutEndpoint, noEndpointBar } from './endpoints.ts';
import { requestFlowsOf, type RequestFlow } from './flows.ts';
import { hasFullBalancerMesh } from './joined-balancers.ts';
import { rowLabelTexts, noLayerWords, type LayerWords } from './layers.ts';
import { mergeStackedHosts } from './merge-hosts.ts';
import { pictureName } from './names.ts';
import type { ContentOptions } from './options.ts';
import { pictureScopeOf, type PictureScope } from './scope.ts';
import type { Bar, Card, CardLink, DesignTable, Row, Slot } from './table.ts';

/**
 * Arranges a design as a table: locations are columns, layers are rows, and hosts are cards.
 * `drawTable` sets their boxes later.
 */
export function designTable(
  index: TopologyIndex,
  options: ContentOptions,
  services: readonly ShownService[] = [],
): DesignTable {
  const { language, small = false, regionFrame = false } = options;
  const scope = pictureScopeOf(index, options);

  const finder = columnDomainFinder(index);
  const flows = requestFlowsOf(index, scope);
  const keys = layerOrder(index);

  const isPlaced = ({ failureDomain }: Host): boolean =>
    finder.placeOf(failureDomain) !== undefined;
  const layerRows = layerRowsOf(index, scope.hosts);
  const balancers = layerRows.find(({ layer }) => layer === 'load-balancer')?.hosts ?? [];
  // If no load balancer is in a location but other hosts are, the load balancers get a row above
  // the columns.
  const above = balancers.length > 0 && !balancers.some(isPlaced) && scope.hosts.some(isPlaced);
  const inColumns = above ? scope.hosts.filter((host) => !balancers.includes(host)) : scope.hosts;
  const { columns, columnOf } = buildPictureColumns(index, finder, scope, inColumns, options);

  const servicesOn = groupBy(
    services.flatMap(({ name, hosts }) => hosts.map(({ id }) => ({ id, name }))),
    ({ id }) => id,
  );
  const serviceNamesOn = ({ id }: Host): string[] =>
    servicesOn.get(id)?.map(({ name }) => name) ?? [];
  const writer = new CardWriter(index, scope, flows, options, keys);
  const rows = layerRows.map(({ layer: key, hosts, labels }): Row => {
    const marginTextsOf = (layer: LayerKey): LayerWords => {
      const label = labels.find((each) => each.layer === layer);
      if (small || label === undefined) return noLayerWords;
      const words = rowLabelTexts(index, scope, label, language);
      // Load balancers on the masters name their software in the cards.
      return key === 'control-plane' && layer === 'load-balancer'
        ? { ...words, detail: '' }
        : words;
    };
    const over = above && key === 'load-balancer';
    const inside = hosts.some((host) => scope.componentsOn(host).length > 1);
    const joinedBalancers = hasFullBalancerMesh(index, scope, flows, hosts);
    // Load balancers outside their own row have no arrows to the masters, so they list them as
    // text, unless one line joins them all.
    const namesTargets = key !== 'load-balancer' && !joinedBalancers;
    const facts: RowFacts = { key, inside, namesTargets };
    const cards = hosts.map((host) =>
      writer.buildCard(host, over ? undefined : columnOf(host), facts, serviceNamesOn(host)),
    );
    const slots = keys.flatMap((slot) => {
      const turns = cards.flatMap(({ parts }) =>
        parts.flatMap((part) => (part.slot === slot ? [part.turn] : [])),
      );
      const words = slot === key ? noLayerWords : marginTextsOf(slot);
      const joined = slot.startsWith('etcd:')
        ? 'etcdLine'
        : slot === 'load-balancer' && joinedBalancers
          ? 'line'
          : undefined;
      return Array.from({ length: Math.max(-1, ...turns) + 1 }, (_, turn): Slot => {
        if (turn === 0) return { key: slot, turn, ...words, joined };
        return { key: slot, turn, ...noLayerWords, joined: undefined };
      });
    });
    return { key, ...marginTextsOf(key), above: over, slots, cards };
  });

  const bars = scope.endpoints.map((each) => endpointBarOf(index, scope, each, options));
  // Show a “no endpoint” bar, except for an unfinished design (`lacksMastersOrEtcd`).
  const missing =
    scope.whole && index.topology.endpoints.length === 0 && !lacksMastersOrEtcd(index)
      ? noEndpointBar(index, language)
      : undefined;
  const endpoints = (missing === undefined ? bars : [missing]).map((bar) =>
    small
      ? { ...bar, name: '', address: '', dnsName: '', kindName: '', note: '', premise: '' }
      : bar,
  );
  const around = regionsEnclosingColumns(columns);
  const regionSubnets = new Map(
    around.map((each) => [each.id, captionsInPicture(index, each, options)]),
  );
  const hasRegionFrames =
    around.length > 1 || regionFrame || [...regionSubnets.values()].flat().length > 0;
  const table: DesignTable = {
    columns,
    rows,
    endpoints,
    links: cardLinks(index, scope, [...flows, ...flowWithoutEndpoint(index, scope, missing)], {
      rows,
      bars: endpoints,
      ports: options.ports === true,
    }),
    cutLinks: scope.cutLinks,
    isCut: (one, other) => areCardsCut(scope, one, other),
    hasLeaderless: index.etcdMembers.some(({ id }) => scope.isLeaderless(id)),
    regions: hasRegionFrames ? around : [],
    regionSubnets,
    region: !hasRegionFrames && around[0] !== undefined && !small ? pictureName(around[0]) : '',
    framed: columns.some(({ place }) => place !== undefined),
  };
  return mergeStackedHosts(table, layoutGridOf(index), language);
}

function areCardsCut({ scene, componentsOn }: PictureScope, ...cards: [Card, Card]): boolean {
  if (scene === undefined) return false;
  const [from = [], to = []] = cards.map(({ hosts: [host] }) => host && componentsOn(host));
  // Any pair, because the link of a stopped component is dead instead of cut.
  return from.some((one) =>
    to.some((other) => scene.link({ id: '', from: one.id, to: other.id }) === 'cut'),
  );
}

/** The flow from the “no endpoint” bar to the load balancer or master that clients use directly. */
function flowWithoutEndpoint(
  index: TopologyIndex,
  scope: PictureScope,
  bar: Bar | undefined,
): RequestFlow[] {
  const endpointTarget = targetWithoutEndpoint(index);
  if (bar === undefined || endpointTarget === undefined || !scope.works(endpointTarget.id))
    return [];
  return [{ from: bar.id, to: endpointTarget.id, colour: 'line', standby: false }];
}

/** Links from card to card, each once. Those inside a card are left out. */
function cardLinks(
  index: TopologyIndex,
  scope: PictureScope,
  flows: readonly RequestFlow[],
  { rows, bars, ports }: { rows: readonly Row[]; bars: readonly Bar[]; ports: boolean },
): readonly CardLink[] {
  const cardOf = new Map<string, Card>();
  for (const card of rows.flatMap(({ cards }) => cards)) {
    for (const host of card.hosts) {
      for (const { id } of scope.componentsOn(host)) cardOf.set(id, card);
    }
  }
  const barOfId = new Map(bars.map((bar) => [bar.id, bar]));
  const links = new Map<string, CardLink>();
  const add = (link: CardLink): void => {
    const key = `${link.from.id} ${link.to.id} ${link.colour} ${link.peers}`;
    if (link.from !== link.to && !links.has(key)) links.set(key, link);
  };
  for (const { from, to, colour, standby, loses } of flows) {
    const [source, target] = [barOfId.get(from) ?? cardOf.get(from), cardOf.get(to)];
    if (source === undefined || target === undefined) continue;
    const port = ports ? portOf(index, index.components.get(to)) : undefined;
    add({ from: source, to: target, colour, standby, loses, peers: false, port });
  }
  // Add peer lines between the etcd members of one cluster if some are on masters and others are in
  // the etcd row.
  for (const { id, kind } of index.topology.components) {
    const upper = cardOf.get(id);
    const cluster = index.clusterOfMember.get(id);
    if (kind !== 'etcd' || upper?.row !== 'control-plane' || cluster === undefined) continue;
    if (!scope.works(id)) continue;
    for (const { component } of cluster.members) {
      const lower = cardOf.get(component);
      const member = index.components.get(component);
      if (lower === undefined || member === undefined || !scope.works(component)) continue;
      if (lower.row !== layerKeyOf(index, member) || areCardsCut(scope, upper, lower)) continue;
      // Skip the peer line if an etcd arrow already connects the two cards.
      if (links.has(`${upper.id} ${lower.id} etcdLine false`)) continue;
      add({ from: upper, to: lower, colour: 'etcdLine', standby: false, peers: true });
    }
  }
  return [...links.values()];
}
