import type { Topology } from '../../../design/model/topology.ts';
import type { OpenValue } from '../../../design/site/open-values.ts';
import type { SessionStore } from '../../store/session-store.ts';

/** Opens the field for the address of a host or endpoint. Returns false if it has no such field. */
export function askForAddress(session: SessionStore, topology: Topology, id: string): boolean {
  const host = topology.hosts.some((each) => each.id === id);
  const endpoint = topology.endpoints.find((each) => each.id === id && 'address' in each);
  if (!host && endpoint === undefined) return false;
  askFor(
    session,
    [id],
    endpoint === undefined
      ? { part: 'host', name: 'addresses' }
      : { part: endpoint.kind, name: 'address' },
  );
  return true;
}

type AskedField = NonNullable<ReturnType<SessionStore['getState']>['askedSetting']>;

const fields: Readonly<Record<Exclude<OpenValue['what'], 'address'>, AskedField>> = {
  interface: { part: 'host', name: 'interface' },
  'api-name': { part: 'cluster', name: 'endpoint' },
  endpoint: { part: 'cluster', name: 'endpoint' },
  backup: { part: 'etcd-cluster', name: 'backupTarget' },
  'kubernetes-version': { part: 'cluster', name: 'kubernetesVersion' },
  'etcd-version': { part: 'etcd-cluster', name: 'version' },
  'pod-network': { part: 'cluster', name: 'podSubnets' },
  'service-network': { part: 'cluster', name: 'serviceSubnets' },
};

/** Opens the field of a value that nobody has stated. */
export function askForValue(
  session: SessionStore,
  topology: Topology,
  { what, element }: OpenValue,
): void {
  if (what === 'address') askForAddress(session, topology, element ?? '');
  else askFor(session, element === undefined ? [] : [element], fields[what]);
}

/** Without a selection, the inspector has the settings of the cluster. */
function askFor(session: SessionStore, ids: readonly string[], askedSetting: AskedField): void {
  const { select, set } = session.getState();
  select(ids);
  set({
    inspecting: true,
    askedSetting,
  });
}

/** The first endpoint without its address, which only the user can know. */
function withoutAddress({ endpoints }: Topology, before: Topology): string | undefined {
  return endpoints.find(
    (each) =>
      'address' in each &&
      each.address === '' &&
      !before.endpoints.some(({ id }) => id === each.id),
  )?.id;
}

/** After an edit, asks for the address of an endpoint that it has added. */
export function askForNewAddress(session: SessionStore, before: Topology, after: Topology): void {
  const id = withoutAddress(after, before);
  if (id !== undefined) askForAddress(session, after, id);
}
