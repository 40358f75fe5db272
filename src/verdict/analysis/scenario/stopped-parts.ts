import { stopsOf } from '../../conditions/stops.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';

/** Parts that never work because of a problem, and those of which only one function does not. */
export interface StoppedParts {
  readonly unusable: readonly string[];
  readonly impaired: readonly string[];
  readonly links: readonly string[];
  /** Links that may not work, and `endpoint:member` for a member that may not hold the address. */
  readonly open: readonly string[];
}

/**
 * Returns the elements that must not look sound. Leaves out problems that may not exist. Undefined
 * if everything can work.
 */
export function stoppedParts(index: TopologyIndex): StoppedParts | undefined {
  const unusable = new Set<string>();
  const impaired = new Set<string>();
  const links = new Set<string>();
  const drawnLinks = new Set(index.topology.links.map(({ id }) => id));
  const stops = stopsOf(index);
  const open = stops.flatMap(({ assumes, ids }) => (assumes ? ids : []));
  for (const id of stops.flatMap(({ assumes, ids }) => (assumes ? [] : ids))) {
    const [owner = '', part] = id.split(':');
    if (drawnLinks.has(id)) links.add(id);
    else if (part === undefined || part === 'kube-apiserver' || part === 'proxy') {
      unusable.add(owner);
    } else if (index.endpoints.has(owner) && index.components.has(part)) impaired.add(part);
    // A VIP without clients works, and so do devices in one zone.
    else if (part !== 'clients' && part !== 'zones') impaired.add(owner);
  }
  if (unusable.size + impaired.size + links.size + open.length === 0) return undefined;
  return {
    unusable: [...unusable],
    impaired: [...impaired].filter((id) => !unusable.has(id)),
    links: [...links],
    open,
  };
}
