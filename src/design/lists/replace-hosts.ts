import { indexTopology, type TopologyIndex } from '../graph/topology-index.ts';
import { virtualIps, vipHostsOf } from '../graph/virtual-ips.ts';
import { hasWitness, usesOwnMembers } from '../graph/witness.ts';
import { isPlainKubeadm } from '../model/control-plane/installer.ts';
import { blankTopology } from '../model/blank-topology.ts';
import { cidrContains } from '../model/network/ip.ts';
import { leadsToBalancers } from '../model/schema/endpoint-traits.ts';
import { isTemplateName } from '../model/templates/registry.ts';
import {
  type Topology,
  endpointKinds,
  type Endpoint,
  type Host,
  componentKinds,
} from '../model/topology.ts';
import { isHostListCellFact } from '../model/provenance/unknown-facts.ts';
import { DesignDraft } from '../commands/draft.ts';
import { applyPatch } from '../commands/support/patch-elements.ts';
import { addMissingLinks, giveMastersEtcd } from '../commands/layers/missing-parts.ts';
import { linkMastersToOwnMembers } from '../commands/layers/witness.ts';
import { withUsableClusterCidrs, usedAddresses } from '../commands/parts/proposed-addresses.ts';
import { apiNameInList, sortNumberedDomains } from './list-names.ts';
import { type ListRow, rowsWithRole } from './list-row.ts';
import { withListedSubnets, subnetsInRows } from './listed-subnets.ts';
import { mainRoleAmong, isGeneratedHostName, isPlaceholderHost } from './match-hosts.ts';
import { type TablePlan, planTablePaste } from './plan-table.ts';
import { placeFields, locationInCell } from './words.ts';
import { locationsIn, isLocation } from '../model/storage.ts';

/** Whether a list is probably meant instead of the hosts of a design, and not in addition to them. */
export function shouldReplaceHosts(design: Topology, rows: readonly ListRow[]): boolean {
  const { length: masters } = indexTopology(design).controlPlanes;
  // Whether the list can be the whole cluster. One master pasted into a design with three is an
  // addition, and so are masters pasted into a design with only load balancers.
  const isWhole =
    masters > 0
      ? rowsWithRole(rows, 'control-plane').length * 3 > masters
      : design.components.every(({ kind }) => rowsWithRole(rows, kind)[0]);
  const isOther =
    rows.some(({ name, roles }) => mainRoleAmong(roles) && !isGeneratedHostName(name)) ||
    (rowsWithRole(rows, 'load-balancer').length > 0 &&
      design.hosts.every((host) => isPlaceholderHost(host)));
  return (
    design.hosts.length === 0 ||
    (isWhole && isOther && design.hosts.every(({ name }) => isGeneratedHostName(name)))
  );
}

/**
 * Adds the rows of a whole cluster with `planTablePaste`, and then removes what no row names. The
 * settings stay. So do the locations and a suitable endpoint, if the list has none.
 */
export function planHostReplacement(design: Topology, given: readonly ListRow[]): TablePlan {
  const listsEtcd = listsEtcdMembers(given);
  const hasBalancers = rowsWithRole(given, 'load-balancer').length > 0;
  const listsFront = endpointKinds.some((kind) => rowsWithRole(given, kind)[0]);
  const listsPlaces = given.some(({ cells }) =>
    placeFields.some((kind) => locationInCell(kind, cells[kind])),
  );
  // A row with a wrong cell counts, because its host would be removed otherwise.
  const rows = given.map((row): ListRow => ({
    ...row,
    roles: listsEtcd || !row.roles.includes('control-plane') ? row.roles : [...row.roles, 'etcd'],
    problems: row.isUnusable ? row.problems : [],
  }));
  const plan = planTablePaste(
    {
      ...design,
      ...(listsPlaces && {
        hosts: design.hosts.map((host) => applyPatch(host, { failureDomain: undefined }) as Host),
        failureDomains: design.failureDomains.map((each) =>
          isLocation(each) ? (applyPatch(each, { parent: undefined }) as typeof each) : each,
        ),
      }),
    },
    rows,
    true,
  );
  const { after, listed } = plan;
  const hadBalancers = indexTopology(design).loadBalancers.length > 0;
  // A VIP needs load balancers, and the first load balancers replace an endpoint such as kube-vip.
  const suits = (each: Endpoint): boolean =>
    each.kind === 'vip' ? hasBalancers : hadBalancers || !hasBalancers || leadsToBalancers(each);
  const ids = [
    ...after.hosts,
    ...after.components,
    ...after.links,
    ...after.endpoints.filter((each) => listsFront || !suits(each)),
    ...(listsPlaces ? locationsIn(after) : []),
  ].flatMap(({ id }) => (listed.has(id) ? [] : id));
  const draft = new DesignDraft(indexTopology(after));
  draft.run({ type: 'remove', ids });
  dropOldAddresses(draft, design, ids);
  const drawn = asWholeCluster(draft.index, design, given);
  return {
    ...plan,
    rows: plan.rows.map((row, at) =>
      row.change === 'wrong' ? row : { ...row, problems: given[at]!.problems },
    ),
    after: withUsableClusterCidrs(withListedSubnets(drawn, subnetsInRows(rows))),
  };
}

/**
 * Whether the rows say where etcd runs. A lone member in a zone without masters does not, beside an
 * even number of masters: it is probably their witness, and each master has a member too.
 */
function listsEtcdMembers(rows: readonly ListRow[]): boolean {
  const [first, second] = rowsWithRole(rows, 'etcd');
  if (first === undefined || second !== undefined) return first !== undefined;
  const zoneOf = ({ cells }: ListRow) => locationInCell('zone', cells.zone).toLowerCase();
  const masters = rowsWithRole(rows, 'control-plane');
  const isApart = zoneOf(first) && masters.every((row) => zoneOf(row) !== zoneOf(first));
  return !isApart || masters.length === 0 || masters.length % 2 === 1;
}

/**
 * Removes the subnets that have lost their hosts or their zone, and clears the address of a VIP
 * whose hosts have all left its subnet.
 */
function dropOldAddresses(draft: DesignDraft, before: Topology, removed: readonly string[]): void {
  const { index } = draft;
  const { hosts, cluster } = index.topology;
  const subnets = before.network.hostSubnets;
  const hasHostIn = (cidr: string, some: readonly Host[]): boolean =>
    some.some(({ addresses }) => addresses.some((address) => cidrContains(cidr, address)));
  for (const vip of virtualIps(index)) {
    const isStranded = subnets.some(
      ({ cidr }) => cidrContains(cidr, vip.address) && !hasHostIn(cidr, vipHostsOf(index, vip)),
    );
    if (isStranded) draft.patch('endpoints', vip.id, { address: '' });
  }
  const hostSubnets = subnets.filter(
    ({ cidr, failureDomain = '' }) =>
      !removed.includes(failureDomain) &&
      (hasHostIn(cidr, hosts) || !hasHostIn(cidr, before.hosts)),
  );
  draft.run({ type: 'update-settings', part: 'network', patch: { hostSubnets } });
  if (
    usedAddresses(indexTopology(before)).has(cluster.endpoint) &&
    !usedAddresses(draft.index).has(cluster.endpoint)
  )
    draft.run({ type: 'update-settings', part: 'cluster', patch: { endpoint: '' } });
}

const hasEtcdOnMasters = ({ etcdMembers, controlPlanes }: TopologyIndex): boolean =>
  etcdMembers.every(({ host }) => controlPlanes.some((each) => each.host === host));

/** Links the listed hosts as one cluster, and records what a list leaves open about it. */
function asWholeCluster(
  index: TopologyIndex,
  before: Topology,
  rows: readonly ListRow[],
): Topology {
  const { topology, controlPlanes, etcdMembers, loadBalancers } = index;
  const { cluster, metadata, checks } = topology;
  const version = rows.some(({ cells }) => cells.version) && controlPlanes[0]?.version;
  // etcd can be a service on the masters, as with Kubespray. A list does not show that.
  const wasService =
    !isPlainKubeadm(cluster) &&
    before.etcdClusters[0]?.placement === 'external' &&
    hasEtcdOnMasters(indexTopology(before));
  const isStacked = hasEtcdOnMasters(index) && !wasService;
  const isOpen = {
    'etcd-placement': !listsEtcdMembers(rows),
    masters: controlPlanes.length === 0,
    'load-balancers': topology.endpoints.length === 0 && loadBalancers.length !== 1,
    zones: topology.hosts.every(({ failureDomain }) => !failureDomain),
  };
  const draft = new DesignDraft(
    indexTopology({
      ...topology,
      // The name of a template describes its old hosts.
      ...(before.hosts[0] &&
        isTemplateName(metadata.name) && {
          metadata: { ...metadata, name: blankTopology().metadata.name },
        }),
      cluster: {
        ...cluster,
        ...apiNameInList(topology),
        ...(version && { kubernetesVersion: version }),
      },
      failureDomains: sortNumberedDomains(topology.failureDomains),
      etcdClusters: topology.etcdClusters.slice(0, 1).map((each) => ({
        ...each,
        members: etcdMembers.map(({ id }) => ({ component: id, learner: false })),
        placement: isStacked ? 'stacked' : 'external',
      })),
      links: [],
      layout: {},
    }),
  );
  addMissingLinks(draft);
  const old = indexTopology(before);
  const keepsAllMembers = hasWitness(old) && !usesOwnMembers(old);
  if (isPlainKubeadm(cluster) && hasWitness(draft.index) && !keepsAllMembers)
    linkMastersToOwnMembers(draft, draft.index.topology.etcdClusters[0]!);
  else if (!isStacked) giveMastersEtcd(draft);
  const unknown = [
    ...Object.entries(isOpen).flatMap(([fact, is]) => (is ? { fact } : [])),
    ...(checks.unknown ?? []).filter((each) => !(each.fact in isOpen || isHostListCellFact(each))),
  ];
  draft.run({ type: 'update-settings', part: 'checks', patch: { unknown } });
  return before.components[0] ? draft.index.topology : withImportIds(draft.index.topology);
}

/**
 * Gives components the ids and order, and etcd the name, that they have in imports. `diff` matches by
 * id, so it would otherwise report each component of a stored design as removed and added.
 */
function withImportIds({ components, endpoints, links, ...design }: Topology): Topology {
  const ids = new Map(components.map(({ id, kind }) => [id, id.replace(/^[a-z]+/, kind)]));
  const sorted = componentKinds.flatMap((kind) => components.filter((each) => each.kind === kind));
  const json = JSON.stringify({ components: sorted, endpoints, links }, (key, value: string) =>
    key === 'name' ? value : (ids.get(value) ?? value),
  );
  return {
    ...design,
    ...(JSON.parse(json) as Pick<Topology, 'components' | 'endpoints' | 'links'>),
    etcdClusters: design.etcdClusters.map((each) => ({ ...each, name: 'etcd' })),
  };
}
