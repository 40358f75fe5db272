import { canonicalIp } from '../../../design/model/ip.ts';
import type { ProgramOption } from '../../../design/model/topology.ts';
import type { ClusterFact, ConfigNote, Fact } from '../facts.ts';
import { isLoopback, readAddressPort } from '../text/address-port.ts';
import { leftOutNote } from '../text/notes.ts';

const lists = ['apiServerOptions', 'controllerManagerOptions', 'schedulerOptions'] as const;
type List = (typeof lists)[number];

/** Flags whose value is an address or the name of the host that runs the program. */
const ofHost = /(?:^|-)address$|^master$|^external-hostname$/;

/**
 * Keeps of each host's flags only those of the whole cluster. A host's own address is none of them,
 * unless several hosts use the same one.
 */
export function withSharedFlags(facts: readonly Fact[]): {
  readonly facts: readonly Fact[];
  readonly notes: readonly ConfigNote[];
} {
  const own = facts.filter((fact): fact is ClusterFact => fact.kind === 'cluster' && !!fact.ofHost);
  const notes = new Map<string, ConfigNote>();
  const isShared = (fact: ClusterFact, list: List, option: ProgramOption): boolean => {
    const others = own.filter(({ settings }) => settings[list] !== undefined);
    const alike = others.filter(({ settings }) =>
      settings[list]?.some(({ name, value }) => name === option.name && value === option.value),
    );
    if (isOwnAddress(option)) {
      return new Set(alike.flatMap((each) => each.ofHost?.names.slice(0, 1) ?? [])).size > 1;
    }
    if (alike.length === others.length) return true;
    const flag = `--${option.name}`;
    if (!notes.has(flag)) notes.set(flag, leftOutNote(fact.at, 'flag', flag));
    return false;
  };
  const shared = facts.map((fact): Fact => {
    if (fact.kind !== 'cluster' || fact.ofHost === undefined) return fact;
    const settings = { ...fact.settings };
    for (const list of lists) {
      const options = settings[list]?.filter((option) => isShared(fact, list, option)) ?? [];
      if (options.length > 0) settings[list] = options;
      else delete settings[list];
    }
    const bound = fact.settings.apiServerOptions?.find(({ name }) => name === 'bind-address');
    const isOwn = bound && isOwnAddress(bound) && !settings.apiServerOptions?.includes(bound);
    return { ...fact, settings, ...(isOwn === true && { bindsOwnAddress: true }) };
  });
  return { facts: shared, notes: [...notes.values()] };
}

function isOwnAddress({ name, value }: ProgramOption): boolean {
  const { host } = readAddressPort(value);
  return ofHost.test(name) && host !== '' && !isLoopback(canonicalIp(host) ?? host);
}
