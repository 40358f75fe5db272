import * as fc from 'fast-check';
import type { Topology } from '../../design/model/topology.ts';

const picks = fc.array(fc.nat(1000), { minLength: 40, maxLength: 40 });

/** A storage for each id that `hosts` name. Only `san-2` is known to be not redundant. */
export function arraysNamedBy(hosts: readonly { readonly storage: string | null }[]): object[] {
  const ids = new Set(hosts.flatMap(({ storage }) => storage ?? []));
  return Array.from(ids, (id) => ({
    id,
    kind: 'storage',
    name: id.toUpperCase(),
    ...(id === 'san-2' && { redundant: false }),
  }));
}

/** Gives designs two storage arrays anywhere, and lines through any zone, even in a circle. */
export function withStorageAndLines(designs: fc.Arbitrary<Topology>): fc.Arbitrary<Topology> {
  return fc.tuple(designs, picks).map(([design, numbers]) => {
    let at = 0;
    /** One of `some`, or nothing. */
    const pick = <T>(some: readonly T[]): T | undefined =>
      some[numbers[(at += 1) % numbers.length]! % (some.length + 1)];
    const zones = design.failureDomains.filter(({ kind }) => kind === 'zone');
    const locations = design.failureDomains.map((each) => {
      const through = zones.includes(each) && pick(zones.filter((zone) => zone !== each))?.id;
      return through ? { ...each, through } : each;
    });
    const hosts = design.hosts.map((host) => {
      const storage = pick(['san-1', 'san-2']);
      return storage === undefined ? host : { ...host, storage };
    });
    const arrays = [...new Set(hosts.flatMap(({ storage }) => storage ?? []))].map((id) => {
      const parent = pick(locations.filter(({ kind }) => kind !== 'hypervisor'))?.id;
      return {
        id,
        kind: 'storage' as const,
        name: id,
        ...(parent && { parent }),
        redundant: false,
      };
    });
    return { ...design, failureDomains: [...locations, ...arrays], hosts };
  });
}
