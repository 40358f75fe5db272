import {
  placeholderInterface,
  siteValuesIn,
  withConfirmed,
} from '../model/provenance/placeholders.ts';
import { withoutTemplateSubnetAround } from '../model/provenance/placeholder-network.ts';
import { indexTopology } from '../graph/topology-index.ts';
import {
  hostSchema,
  workerSchema,
  type Component,
  type Host,
  type Topology,
} from '../model/topology.ts';
import { sameValue } from '../model/utils/same-value.ts';
import { withEffectsOfEdit } from '../commands/apply.ts';
import { newHost } from '../commands/elements/new-host.ts';
import { applyPatch, idSource, parseOrRefuse } from '../commands/support/patch-elements.ts';

type Patch = Readonly<Record<string, unknown>>;

/** What a row says about a host that runs nothing, or only a worker. */
export interface WorkerRow {
  /** Whether a new host gets the interface of a similar one. */
  readonly inherits: boolean;
  readonly name: string;
  readonly place: string | undefined;
  readonly patch: Patch;
  readonly worker: { readonly name: string; readonly patch: Patch } | undefined;
}

/**
 * Collects the hosts and workers of many rows, and writes them into the design in one edit. A command
 * for each row would take quadratic time, because each command reads all hosts.
 */
export class WorkerBatch {
  readonly #start: Topology;
  readonly #nextId;
  /** All hosts by their names in lower case, and all workers by their hosts, as the rows leave them. */
  readonly #hosts: Map<string, Host>;
  readonly #workers: Map<string, Component>;
  readonly #changed = new Map<string, Host | Component>();
  /** For each location, the interface that a new host there inherits. */
  readonly #interfaces = new Map<string | undefined, string>();

  constructor(start: Topology) {
    this.#start = start;
    this.#nextId = idSource(start);
    this.#hosts = new Map(start.hosts.toReversed().map((host) => [host.name.toLowerCase(), host]));
    this.#workers = new Map(
      indexTopology(start)
        .workers.toReversed()
        .map((each) => [each.host, each]),
    );
  }

  hostNamed(name: string): Host | undefined {
    return this.#hosts.get(name.toLowerCase());
  }

  /** Adds or changes a host and its worker. Throws `EditRefusal` for a wrong value, and then changes nothing. */
  put({ name, place, patch, worker, inherits }: WorkerRow) {
    const old = this.hostNamed(name);
    const device = inherits ? this.#interfaceIn(place) : placeholderInterface;
    const values = parseOrRefuse(
      hostSchema,
      applyPatch(old ?? { id: 'new', name, interface: device, placeholders: [device] }, {
        ...(place && { failureDomain: place }),
        ...patch,
      }),
    );
    const oldWorker = old && this.#workers.get(old.id);
    const workerValues =
      worker &&
      parseOrRefuse(
        workerSchema,
        applyPatch(
          oldWorker ?? { id: 'new', kind: 'worker', host: 'new', name: worker.name },
          worker.patch,
        ),
      );
    const host = withConfirmed(
      { ...values, id: old?.id ?? this.#nextId('host') },
      siteValuesIn({ name, ...patch }),
    );
    const component = workerValues && {
      ...workerValues,
      id: oldWorker?.id ?? this.#nextId('worker'),
      host: host.id,
    };
    const changed = [
      ...(sameValue(old, host) ? [] : [host]),
      ...(component && !sameValue(oldWorker, component) ? [component] : []),
    ];
    for (const each of changed) this.#changed.set(each.id, each);
    this.#hosts.set(name.toLowerCase(), host);
    if (component) this.#workers.set(host.id, component);
    const isAdded = old === undefined || (component !== undefined && oldWorker === undefined);
    return {
      ids: [host.id, ...(component ? [component.id] : [])],
      change: isAdded ? 'add' : changed[0] ? 'change' : 'same',
    } as const;
  }

  #interfaceIn(failureDomain: string | undefined): string {
    if (!this.#interfaces.has(failureDomain)) {
      const wanted = { name: 'new', failureDomain, kind: undefined, addresses: [] };
      this.#interfaces.set(failureDomain, newHost(this.#start, wanted).interface);
    }
    return this.#interfaces.get(failureDomain)!;
  }

  /** @param design the design of the constructor, to which only locations may have been added since */
  writeInto(design: Topology): Topology {
    if (this.#changed.size === 0) return design;
    const changed = [...this.#changed.values()];
    const hosts = changed.filter((each): each is Host => 'addresses' in each);
    const components = changed.filter((each): each is Component => !('addresses' in each));
    const edited = {
      ...design,
      hosts: withElements(design.hosts, hosts),
      components: withElements(design.components, components),
    };
    const addresses = hosts.flatMap((host) => host.addresses);
    return withEffectsOfEdit(design, withoutTemplateSubnetAround(edited, addresses), {
      type: 'add-host',
    });
  }
}

/** Replaces the elements of `list` that `changed` has, and appends the others. */
const withElements = <Each extends { readonly id: string }>(
  list: readonly Each[],
  changed: readonly Each[],
): Each[] => [...new Map([...list, ...changed].map((each) => [each.id, each])).values()];
