import { groupBy } from '../../../design/model/group-by.ts';
import type { Fact, HostFact, HostReference } from '../facts.ts';

/**
 * Addresses that identify no host, because hosts that a list tells apart have the same one: that of
 * their load balancer, or the NAT address of each virtual machine.
 */
export function addressesOfSeveral(facts: readonly Fact[]): ReadonlySet<string> {
  const hosts = facts.filter(
    (fact): fact is HostFact =>
      fact.kind === 'machine' &&
      (fact.roles.length > 0 || fact.isOnlyOwn === true) &&
      fact.machine.names.length > 0,
  );
  const lists = [
    ...[...groupBy(hosts, ({ at }) => at.file).values()].map((list) =>
      list.map(({ machine }) => machine),
    ),
    ...facts.flatMap((fact) =>
      fact.kind === 'proxy' ? [fact.backends.map(({ machine }) => machine)] : [],
    ),
    // Each host has its own /etc.
    hosts.flatMap(({ at, machine, isOnlyOwn }) =>
      isOnlyOwn && machine.names.some((name) => `/${at.file}`.includes(`/${name}/etc/`))
        ? [machine]
        : [],
    ),
  ].map((list) => new Set(list.flatMap((each) => nameOf(each) ?? [])));
  const areApart = (one: HostFact, other: HostFact): boolean => {
    const [a = '', b = ''] = [nameOf(one.machine), nameOf(other.machine)];
    return (
      a !== b &&
      // An inventory can call one host `master-1` and `etcd-1`.
      (one.roles.length + other.roles.length === 0 ||
        one.roles.some((role) => other.roles.includes(role))) &&
      lists.some((names) => names.has(a) && names.has(b))
    );
  };
  const owners = groupBy(
    hosts.flatMap((host) => host.machine.addresses.map((address) => ({ address, host }))),
    ({ address }) => address,
  );
  return new Set(
    [...owners].flatMap(([address, [first, ...others]]) =>
      first !== undefined && others.some(({ host }) => areApart(first.host, host)) ? [address] : [],
    ),
  );
}

/** An address that several servers advertise is that of their load balancer, and not their own. */
export function withoutAdvertised(facts: readonly Fact[]): readonly Fact[] {
  const shared = addressesOfSeveral(
    facts.filter((fact) => fact.kind === 'machine' && fact.isAdvertised),
  );
  return facts.map((fact) => {
    if (fact.kind !== 'machine' || !fact.isAdvertised || shared.size === 0) return fact;
    const addresses = fact.machine.addresses.filter((each) => !shared.has(each));
    return { ...fact, machine: { ...fact.machine, addresses } };
  });
}

function nameOf({ names }: HostReference): string | undefined {
  return names[0]?.toLowerCase().split('.')[0];
}
