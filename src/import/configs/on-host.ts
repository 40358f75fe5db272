import type { Fact, HostReference } from './facts.ts';

/** Assigns the facts of a file to `host`, which the file is known to come from. */
export function assignFactsToHost(
  facts: readonly Fact[],
  host: HostReference | undefined,
): readonly Fact[] {
  if (host === undefined) return facts;
  const mergeWithHost = ({ addresses }: HostReference): HostReference => ({
    names: host.names,
    addresses: [...new Set([...host.addresses, ...addresses])],
  });
  return facts.map((fact): Fact => {
    switch (fact.kind) {
      case 'proxy':
      case 'isolated-keepalived':
        return { ...fact, machine: host };
      case 'virtual-address':
        return fact.by === 'kube-vip' || fact.machine !== undefined
          ? { ...fact, machine: mergeWithHost(fact.machine ?? host) }
          : fact;
      case 'cluster':
        return fact.ofHost === undefined ? fact : { ...fact, ofHost: host };
      case 'machine': {
        if (!fact.isOnlyOwn) return fact;
        const { isPattern: _, ...own } = fact;
        // Leaves the fact unchanged if it has another host's address. Several hosts can have a copy
        // of the first master's file.
        const isOther =
          fact.machine.addresses.length > 0 &&
          host.addresses.length > 0 &&
          !fact.machine.addresses.some((each) => host.addresses.includes(each));
        const { names, addresses } = mergeWithHost(fact.machine);
        const all = fact.nodeName === undefined ? names : [fact.nodeName, ...names];
        return isOther ? fact : { ...own, machine: { names: all, addresses } };
      }
      default:
        return fact;
    }
  });
}
