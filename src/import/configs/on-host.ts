import type { Fact, HostReference } from './facts.ts';

/** Gives the facts of a file the host that it is known to be on. */
export function onKnownHost(
  facts: readonly Fact[],
  host: HostReference | undefined,
): readonly Fact[] {
  if (host === undefined) return facts;
  const withOwn = ({ addresses }: HostReference): HostReference => ({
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
          ? { ...fact, machine: withOwn(fact.machine ?? host) }
          : fact;
      case 'cluster':
        return fact.ofHost === undefined ? fact : { ...fact, ofHost: host };
      case 'machine': {
        if (!fact.isOnlyOwn) return fact;
        const { isPattern: _, ...own } = fact;
        // Several hosts can have a copy of the file of the first master.
        const isOther =
          fact.machine.addresses.length > 0 &&
          host.addresses.length > 0 &&
          !fact.machine.addresses.some((each) => host.addresses.includes(each));
        return isOther ? fact : { ...own, machine: withOwn(fact.machine) };
      }
      default:
        return fact;
    }
  });
}
