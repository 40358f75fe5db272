import { configFaultsOf } from '../../conditions/stops.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';

/**
 * IDs of the elements that configuration faults disable: completely (`unusable`, `links`) or in
 * part (`impaired`).
 */
export interface StoppedParts {
  readonly unusable: readonly string[];
  readonly impaired: readonly string[];
  readonly links: readonly string[];
  /**
   * Parts that may be disabled, depending on an open question: link IDs, and `endpoint:member` for
   * a VIP member.
   */
  readonly open: readonly string[];
}

/**
 * Returns the elements to draw as broken because of configuration faults. Uncertain faults go into
 * `open` only. Undefined if there are none.
 */
export function partsDisabledByFaults(index: TopologyIndex): StoppedParts | undefined {
  const unusable = new Set<string>();
  const impaired = new Set<string>();
  const links = new Set<string>();
  const drawnLinks = new Set(index.topology.links.map(({ id }) => id));
  const stops = configFaultsOf(index);
  const open = stops.flatMap(({ assumes, ids }) => (assumes ? ids : []));
  for (const id of stops.flatMap(({ assumes, ids }) => (assumes ? [] : ids))) {
    const [owner = '', part] = id.split(':');
    if (drawnLinks.has(id)) links.add(id);
    else if (part === undefined || part === 'kube-apiserver' || part === 'proxy') {
      unusable.add(owner);
    } else if (index.endpoints.has(owner) && index.components.has(part)) impaired.add(part);
    // `:clients` (an unused endpoint) and `:zones` (devices in one zone) do not impair the element
    // itself.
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
