import type { Topology } from '../../../design/model/topology.ts';
import type { SessionStore } from '../../store/session-store.ts';
import { isNarrow } from './narrow.ts';

/** Opens the field for the address of a host or endpoint. Returns false if it has no such field. */
export function askForAddress(session: SessionStore, topology: Topology, id: string): boolean {
  const host = topology.hosts.some((each) => each.id === id);
  const endpoint = topology.endpoints.find((each) => each.id === id && 'address' in each);
  if (!host && endpoint === undefined) return false;
  const { select, set } = session.getState();
  select([id]);
  set({
    ...(isNarrow() ? { sheet: 'inspector' } : { inspecting: true, bottomMaximised: false }),
    askedSetting:
      endpoint === undefined
        ? { part: 'host', name: 'addresses' }
        : { part: endpoint.kind, name: 'address' },
  });
  return true;
}

/** The first endpoint without its address, which only the user can know. */
export function withoutAddress({ endpoints }: Topology, before?: Topology): string | undefined {
  return endpoints.find(
    (each) =>
      'address' in each &&
      each.address === '' &&
      before?.endpoints.some(({ id }) => id === each.id) !== true,
  )?.id;
}

/** After an edit, asks for the address of an endpoint that it has added. */
export function askForNewAddress(session: SessionStore, before: Topology, after: Topology): void {
  const id = withoutAddress(after, before);
  if (id !== undefined) askForAddress(session, after, id);
}
