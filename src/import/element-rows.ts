import type { ElementCollection, TopologyInput } from '../design/model/topology.ts';
import type { ImportedElement } from './importer.ts';

/** Collects the elements of an imported design, and how each was recognised. */
export class ElementRows {
  readonly rows: { readonly [List in ElementCollection]: NonNullable<TopologyInput[List]> } = {
    failureDomains: [],
    hosts: [],
    components: [],
    etcdClusters: [],
    endpoints: [],
    links: [],
  };
  protected readonly elements: ImportedElement[] = [];
  readonly #counters = new Map<string, number>();

  newId(prefix: string): string {
    const n = (this.#counters.get(prefix) ?? 0) + 1;
    this.#counters.set(prefix, n);
    return `${prefix}-${n}`;
  }
}
