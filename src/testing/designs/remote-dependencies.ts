import type { Topology } from '../../design/model/topology.ts';
import { twoRoomsBuilder } from './two-rooms.ts';

interface Dependencies {
  /** The zone in which the only uplink of a zone ends. The other zones have independent links. */
  readonly through?: Readonly<Record<string, string>>;
  /** By name: the zone of an array, and the names of the hosts that have their disks on it. */
  readonly arrays?: Readonly<Record<string, readonly [zone: string | undefined, ...string[]]>>;
}

/** The design of {@link twoRoomsBuilder}, with single uplinks and with arrays. */
export function twoRoomsWith({ through = {}, arrays = {} }: Dependencies): Topology {
  return twoRoomsBuilder()
    .with(({ failureDomains, hosts }) => {
      for (const zone of failureDomains)
        Object.assign(
          zone,
          zone.id in through ? { through: through[zone.id] } : { ownLines: true },
        );
      for (const [id, [parent, ...names]] of Object.entries(arrays)) {
        failureDomains.push({
          id,
          kind: 'storage',
          name: id,
          ...(parent && { parent, redundant: true }),
        });
        for (const host of hosts) if (names.includes(host.name)) host.storage = id;
      }
    })
    .build();
}
