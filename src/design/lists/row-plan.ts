import { indexTopology } from '../graph/topology-index.ts';
import {
  hasNoRealAddress,
  hasPlaceholderName,
  placeholderInterface,
  withConfirmed,
} from '../model/provenance/placeholders.ts';
import { fallbackHealthCheck } from '../model/control-plane/installer.ts';
import { findUnknownFact } from '../model/provenance/unknown-facts.ts';
import { hasAddress, hasDevices, isOutsideBalancer } from '../model/schema/endpoint-traits.ts';
import {
  endpointKinds,
  failureDomainKinds,
  type ComponentKind,
  type FailureDomainKind,
  type Host,
  type Topology,
  type EndpointKind,
  type ElementCollection,
} from '../model/topology.ts';
import { serviceIdOf, servicesOf } from '../services/services.ts';
import { applyOrThrow } from '../commands/apply.ts';
import type { Command } from '../commands/command.ts';
import { refuseCommand } from '../commands/definition.ts';
import { softwareSettings } from '../commands/layers/balancer-software.ts';
import { planServiceEdit } from '../commands/elements/edit-service.ts';
import { componentsNamedAfterHost } from '../commands/elements/rename.ts';
import { cloudOfBalancer } from './cloud-role.ts';
import { type ListedBalancer, externalBalancerInRows } from './device-rows.ts';
import { isEndpointName } from './list-names.ts';
import { type ListRow, rowsWithRole, balancerPortOf } from './list-row.ts';
import { freeHostsByRole, mainRoleAmong, rolesByRank } from './match-hosts.ts';
import type { Cells } from './merged-cells.ts';
import { softwareInCell } from './programs.ts';
import { RowLocations, type ListedLocation } from './row-locations.ts';
import {
  addressesInRow,
  hostNameOf,
  hostValuesInRow,
  isSameIgnoringCase,
  versionPatch,
  zonesOfEndpoint,
} from './row-values.ts';
import type { TableField } from './words.ts';
import { WorkerBatch } from './worker-batch.ts';

/** Applies the rows of one list, each to the design that results from the previous ones. */
export class RowPlan {
  #topology: Topology;
  /** Whether the current row has added an element, and not just changed one. */
  #added = false;
  /** The rows of workers that `#topology` does not have yet. */
  #batch: WorkerBatch | undefined;
  /** The ids of the elements that the rows have named. */
  readonly listed = new Set<string>();
  readonly #rows;
  readonly #isWhole;
  readonly #free;
  readonly #balancer;
  readonly #domains;
  readonly #listsInterfaces;

  constructor(topology: Topology, rows: readonly ListRow[], isWhole: boolean) {
    this.#topology = topology;
    this.#rows = rows;
    this.#isWhole = isWhole;
    this.#free = freeHostsByRole(topology, rows);
    this.#balancer = externalBalancerInRows(rows.map(({ cells }) => cells));
    this.#domains = new RowLocations(rows, isWhole, this.listed);
    this.#listsInterfaces = rows.some(({ cells }) => cells.interface);
  }

  /** The design with all rows so far. */
  finish(): Topology {
    this.#topology = this.#batch?.writeInto(this.#topology) ?? this.#topology;
    this.#batch = undefined;
    return this.#topology;
  }

  /** Plans a row. Throws {@link EditRefusal} if an edit is not possible, and then changes nothing. */
  planRow(row: ListRow): 'add' | 'change' | 'same' {
    this.#added = false;
    const batch = this.#batchFor(row);
    const before = batch ? this.#topology : this.finish();
    try {
      const change = batch ? this.#planWorker(row, batch) : 'same';
      if (!batch) this.#planByCommands(row);
      return this.#added
        ? 'add'
        : change === 'same' && this.#topology !== before
          ? 'change'
          : change;
    } catch (error) {
      this.#topology = before;
      this.#domains.forget();
      throw error;
    }
  }

  /** The batch, unless `row` needs commands: for other roles, placeholder hosts, or a host that moves. */
  #batchFor(row: ListRow): WorkerBatch | undefined {
    const { roles, cells } = row;
    const design = this.#topology;
    const isWorker =
      /^(?:worker|host)$/.test(roles.join()) ||
      (!roles[0] && !row.isIngressAddress && !this.#endpointKindOf(row));
    const hasOwnName = roles.join() === 'worker' && row.host !== '' && !this.#isWhole;
    if (!isWorker || hasOwnName || !design.hosts[0] || this.#balancer?.rows.includes(cells))
      return undefined;
    this.#batch ??= new WorkerBatch(design);
    const host = this.#batch.hostNamed(hostNameOf(row));
    if (host === undefined)
      return this.#free.get(mainRoleAmong(roles) ?? 'empty')?.[0] ? undefined : this.#batch;
    const mayMove = !this.#isWhole && !this.#domains.isWhere(design, host, cells);
    return mayMove || host.ownMachine ? undefined : this.#batch;
  }

  #planWorker(row: ListRow, batch: WorkerBatch): 'add' | 'change' | 'same' {
    const name = hostNameOf(row);
    const place = this.#domainOf(row.cells);
    const host = batch.hostNamed(name);
    const { ids, change } = batch.put({
      name,
      place,
      patch: this.#hostPatch(row, host, place),
      inherits: !this.#lacksListedInterface(row),
      worker: row.roles.includes('worker')
        ? { name: row.name, patch: versionPatch(row) }
        : undefined,
    });
    for (const id of ids) this.listed.add(id);
    return change;
  }

  /** Whether a new host would inherit the interface that the list gives to another one. */
  #lacksListedInterface({ cells }: ListRow): boolean {
    return this.#isWhole && cells.interface === '' && this.#listsInterfaces;
  }

  /** The values that `row` gives its host. Refuses a second location for `host`. */
  #hostPatch(row: ListRow, host: Host | undefined, place: string | undefined) {
    const isListed = host !== undefined && this.listed.has(host.id);
    if (this.#isWhole && isListed && host.failureDomain && place && place !== host.failureDomain)
      refuseCommand(
        { en: 'Another row puts {name} in a different location. Correct one of the two rows.' },
        { name: hostNameOf(row) },
      );
    // A host can have a row for each of its addresses.
    const kept = isListed && !hasNoRealAddress(host) ? host.addresses : [];
    return hostValuesInRow(row, kept, host?.services);
  }

  #planByCommands(row: ListRow): void {
    const place = failureDomainKinds.find((kind) => row.roles.includes(kind));
    const endpoint =
      endpointKinds.find((kind) => row.roles.includes(kind)) ?? this.#endpointKindOf(row);
    if (row.isIngressAddress) this.#planIngressAddress(row);
    else if (this.#balancer?.rows.includes(row.cells)) this.#planBalancerRow(row, this.#balancer);
    else if (mainRoleAmong(row.roles) && endpoint !== 'vip') this.#planHost(row);
    else if (place !== undefined) this.#planDomain(row, place);
    else if (endpoint !== undefined) this.#planEndpoint(row, endpoint);
    else this.#planHost(row);
  }

  #planIngressAddress(row: ListRow): void {
    const index = indexTopology(this.#topology);
    const old = servicesOf(index).find(({ kind }) => kind === 'ingress');
    // A second row adds to the first, but the list replaces what the design had.
    const kept = old && this.listed.has(old.id) ? old.addresses : [];
    const addresses = [
      ...new Set([...kept, ...(row.name.includes('.') ? [row.name] : []), ...addressesInRow(row)]),
    ];
    const name = old?.storedName ?? 'Ingress';
    this.#run(planServiceEdit(index, name, addresses[0] ? { addresses } : {}));
    this.listed.add(serviceIdOf(name));
    this.#added = old === undefined;
  }

  /** Plans a row that has a device or the address of an external load balancer. */
  #planBalancerRow(row: ListRow, listed: ListedBalancer): void {
    const isDevice = listed.devices.includes(row.cells);
    const find = () => {
      const all = this.#topology.endpoints.filter(hasDevices);
      return (
        all.find(({ name }) => isSameIgnoringCase(name, listed.name)) ??
        (listed.devices[0] && all[0])
      );
    };
    const drawn = find();
    // If a single row adds a device to an existing endpoint, its address is the device's and is
    // ignored.
    const isOwn = isDevice && drawn !== undefined && listed.rows.length === 1;
    const addresses = listed.address === '' || isOwn ? [] : [listed.address];
    const cells = { port: isOwn ? '' : listed.port };
    this.#planEndpoint(
      { ...row, name: drawn?.name ?? listed.name, addresses, cells },
      'external-lb',
    );
    const endpoint = find();
    if (endpoint === undefined || !isDevice) return;
    const { devices } = endpoint;
    const failureDomain = this.#domainOf(row.cells);
    const same = devices.find(({ name }) => isSameIgnoringCase(name, row.name));
    const isInPlace = same && (failureDomain ?? same.failureDomain) === same.failureDomain;
    if (isInPlace && !hasPlaceholderName(same)) return;
    const device = withConfirmed(
      {
        ...same,
        name: row.name,
        ...(failureDomain !== undefined && { failureDomain }),
      },
      [row.name],
    );
    // Drops the placeholder devices, named `<endpoint>-1` and so on, unless the list has them too.
    const real = devices.filter(
      ({ name }) =>
        (!this.#isWhole && name.replace(/-\d{1,3}$/, '') !== endpoint.name) ||
        listed.devices.some((each) => each.name === name),
    );
    const number = Math.max(0, ...real.map((each, at) => each.number ?? at + 1)) + 1;
    this.#added ||= same === undefined;
    this.#update('endpoints', endpoint.id, {
      devices: same
        ? devices.with(devices.indexOf(same), device)
        : [...real, { ...device, ...(number > real.length + 1 && { number }) }],
    });
  }

  /**
   * For a row without a role, the kind of the endpoint with that name. Undefined if a host has the
   * name too.
   */
  #endpointKindOf({ name, roles }: ListRow): (typeof endpointKinds)[number] | undefined {
    const hasRowName = (each: { name: string }): boolean => isSameIgnoringCase(each.name, name);
    const { hosts, endpoints } = this.#topology;
    const kind = roles.length > 0 ? undefined : endpoints.find(hasRowName)?.kind;
    return kind && hosts.some(hasRowName) ? undefined : kind;
  }

  #planDomain({ name, cells }: ListRow, kind: FailureDomainKind): void {
    const { [kind as TableField]: _itself, ...above } = cells;
    const parent = this.#domainOf(above);
    const id = this.#domainOf(above, { kind, name })!;
    if (parent) this.#run({ type: 'move-failure-domain', domain: id, parent });
    this.#domains.forget();
  }

  #planEndpoint({ name, addresses: [address], cells }: ListRow, stated: EndpointKind): void {
    // Without load balancers, an address alone does not show what answers there.
    const isOpen =
      stated === 'vip' &&
      address !== undefined &&
      !rowsWithRole(this.#rows, 'load-balancer')[0] &&
      (this.#isWhole || !indexTopology(this.#topology).loadBalancers[0]);
    const kind = isOpen && this.#isWhole ? 'external-lb' : stated;
    const isNamed = !stated.endsWith('vip') || isEndpointName(name);
    const { endpoints } = this.#topology;
    if (kind !== stated && this.#balancer && /ingress/i.test(name)) return;
    if (kind !== stated && endpoints.some(({ id }) => this.listed.has(id)))
      refuseCommand({
        en: 'There is no load balancer to hold this second VIP. Skip the row, or add load balancers.',
      });
    const alike = endpoints.filter((each) => each.kind === kind || (isOpen && each.kind !== 'vip'));
    const own =
      alike.find((each) => isSameIgnoringCase(each.name, name)) ??
      alike.find((each) => hasAddress(each) && each.address === address) ??
      alike.find(
        (each) =>
          hasAddress(each) &&
          !this.listed.has(each.id) &&
          !this.#rows.some((row) => row.name === each.name) &&
          (this.#isWhole || hasNoRealAddress(each)),
      );
    const unnamed =
      kind === stated ? `api-vip${endpoints[0] ? `-${endpoints.length + 1}` : ''}` : address!;
    const provider = kind === 'cloud-lb' ? cloudOfBalancer(cells.role ?? '') : undefined;
    const zones = kind === 'cloud-lb' ? zonesOfEndpoint(this.#topology, this.#rows, name) : [];
    const endpoint =
      own ??
      this.#add('endpoints', {
        type: 'add-endpoint',
        kind,
        name: isNamed ? name : unnamed,
        ...(provider && { provider }),
      });
    this.listed.add(endpoint.id);
    const facts = [
      ...(!own && kind !== stated ? (['invented'] as const) : []),
      ...(zones === undefined ? (['balancer-zones'] as const) : []),
    ].filter((fact) => !findUnknownFact(this.#topology, fact, endpoint.id));
    if (facts.length > 0) {
      const unknown = [
        ...(this.#topology.checks.unknown ?? []),
        ...facts.map((fact) => ({ fact, element: endpoint.id })),
      ];
      this.#run({ type: 'update-settings', part: 'checks', patch: { unknown } });
    }
    const patch = {
      ...(hasAddress(endpoint) && address && { address }),
      ...(isNamed && !isSameIgnoringCase(name, endpoint.name) && { name }),
      ...(isOutsideBalancer(endpoint) && cells.port && { port: Number(cells.port) }),
      ...(provider && { provider }),
      ...(zones?.[0] && { zones }),
    };
    this.#update('endpoints', endpoint.id, patch);
  }

  #planHost(row: ListRow): void {
    const name = hostNameOf(row);
    const place = this.#domainOf(row.cells);
    const host =
      this.#topology.hosts.find((each) => isSameIgnoringCase(each.name, name)) ??
      this.#takePlaceholderHost(row, name) ??
      this.#add('hosts', {
        type: 'add-host',
        name,
        addresses: addressesInRow(row),
        ...(place && { failureDomain: place }),
      });
    const values = this.#hostPatch(row, host, place);
    if (this.#added && this.#lacksListedInterface(row)) {
      const patch = { interface: placeholderInterface };
      this.#run({
        type: 'update-element',
        collection: 'hosts',
        id: host.id,
        patch,
        placeholder: true,
      });
    }
    this.listed.add(host.id);
    if (place) this.#run({ type: 'move-host', host: host.id, failureDomain: place });
    this.#update('hosts', host.id, {
      ...(isSameIgnoringCase(host.name, name) && { name: host.name }),
      ...values,
    });
    for (const kind of rolesByRank)
      if (row.roles.includes(kind)) this.#planComponent(row, kind, host.id);
  }

  #takePlaceholderHost({ roles }: ListRow, name: string): Host | undefined {
    const host = this.#free.get(mainRoleAmong(roles) ?? 'empty')?.shift();
    if (host === undefined) return undefined;
    const also = componentsNamedAfterHost(indexTopology(this.#topology), host.id);
    this.#run({ type: 'rename', id: host.id, name, also });
    return host;
  }

  #planComponent(row: ListRow, kind: ComponentKind, host: string): void {
    const { name, cells } = row;
    const peers = this.#topology.components.filter((each) => each.kind === kind);
    // If etcd is stacked, a new master gets an etcd member, unless the list has etcd rows itself.
    const member = kind === 'control-plane' &&
      !rowsWithRole(this.#rows, 'etcd')[0] && { withEtcd: true as const };
    const isNamed = this.#isWhole || row.host !== '' || kind === mainRoleAmong(row.roles);
    const component =
      peers.find((each) => row.host !== '' && isSameIgnoringCase(each.name, name)) ??
      peers.find((each) => each.host === host) ??
      this.#add('components', {
        type: 'add-component',
        kind,
        target: { host },
        ...(isNamed && { name }),
        ...member,
      });
    this.listed.add(component.id);
    if (component.host !== host)
      this.#run({ type: 'move-component', component: component.id, target: { host } });
    const software = softwareInCell(cells.role);
    const port = balancerPortOf(row, this.#rows);
    this.#update(
      'components',
      component.id,
      component.kind === 'load-balancer'
        ? {
            ...(software &&
              software !== component.software && {
                ...softwareSettings(software),
                ...fallbackHealthCheck(this.#topology.cluster),
              }),
            ...(port && { port }),
          }
        : kind === 'etcd'
          ? {}
          : versionPatch(row),
    );
  }

  /** The id of the innermost location that `cells` name, and of `own` inside it. Adds missing ones. */
  #domainOf(cells: Cells, own?: ListedLocation): string | undefined {
    const { failureDomains } = this.#topology;
    const { topology, place } = this.#domains.ensure(this.#topology, cells, own);
    this.#added ||= topology.failureDomains.length > failureDomains.length;
    this.#topology = topology;
    return place;
  }

  /** Runs a command that adds an element to `list`, and returns that element. */
  #add<List extends ElementCollection>(list: List, command: Command): Topology[List][number] {
    const { length } = this.#topology[list];
    this.#run(command);
    this.#added = true;
    return this.#topology[list][length]!;
  }

  #update(
    collection: 'hosts' | 'components' | 'endpoints',
    id: string,
    patch: Readonly<Record<string, unknown>>,
  ): void {
    if (Object.keys(patch).length > 0) {
      this.#run({ type: 'update-element', collection, id, patch });
    }
  }

  #run(command: Command): void {
    this.#topology = applyOrThrow(this.#topology, command);
  }
}
