import * as fc from 'fast-check';
import {
  apiVersion,
  topologySchema,
  type Topology,
  type TopologyInput,
} from '../../design/model/topology.ts';

/** The role of a host in `designFromRoles`. A “balancing” host also runs a load balancer. */
export type CastRole =
  | 'master'
  | 'worker'
  | 'balancer'
  | 'etcd'
  | 'balancing worker'
  | 'balancing master';

/**
 * Builds a design in which `host-N` has the N-th of `roles`, or is absent for undefined. Two such
 * designs share hosts, so a plan between them changes roles. Any `etcd` role makes etcd external.
 */
export function designFromRoles(roles: readonly (CastRole | undefined)[], port = 6443): Topology {
  const hostNumbersWithRole = (...wanted: readonly CastRole[]): number[] =>
    roles.flatMap((role, at) => (role !== undefined && wanted.includes(role) ? [at + 1] : []));
  const masters = hostNumbersWithRole('master', 'balancing master');
  const balancers = hostNumbersWithRole('balancer', 'balancing worker', 'balancing master');
  const separate = hostNumbersWithRole('etcd');
  const isExternal = separate.length > 0;
  const members = isExternal ? separate : masters;
  const endpoint = balancers.length > 0 ? 'vip' : 'api';
  const linksToMasters = (from: string): TopologyInput['links'] =>
    masters.map((n) => ({
      kind: 'forwards',
      id: `${from}-m${n}`,
      from,
      to: `m${n}`,
      mode: 'active',
    }));
  return topologySchema.parse({
    apiVersion,
    kind: 'Topology',
    metadata: { name: 'cast' },
    cluster: { endpoint: 'api.example' },
    hosts: roles.flatMap((role, at) =>
      role === undefined
        ? []
        : [{ id: `h${at + 1}`, name: `host-${at + 1}`, addresses: [`10.0.0.${at + 1}`] }],
    ),
    components: [
      ...balancers.map((n, at) => ({
        kind: 'load-balancer',
        id: `lb${n}`,
        name: `lb-${n}`,
        host: `h${n}`,
        software: 'haproxy',
        priority: 110 - at,
        port,
      })),
      ...masters.map((n) => ({
        kind: 'control-plane',
        id: `m${n}`,
        name: `m-${n}`,
        host: `h${n}`,
      })),
      ...members.map((n) => ({ kind: 'etcd', id: `e${n}`, name: `e-${n}`, host: `h${n}` })),
      ...hostNumbersWithRole('worker', 'balancing worker').map((n) => ({
        kind: 'worker',
        id: `w${n}`,
        name: `w-${n}`,
        host: `h${n}`,
      })),
    ],
    etcdClusters: [
      {
        id: 'etcd',
        name: 'etcd',
        placement: isExternal ? 'external' : 'stacked',
        members: members.map((n) => ({ component: `e${n}` })),
      },
    ],
    endpoints:
      endpoint === 'vip'
        ? [
            {
              kind: 'vip',
              id: 'vip',
              name: 'vip',
              address: '10.0.0.100',
              virtualRouterId: 51,
              members: balancers.map((n) => `lb${n}`),
            },
          ]
        : [{ kind: 'dns', id: 'api', name: 'api.example' }],
    links: [
      ...balancers.flatMap((n) => linksToMasters(`lb${n}`) ?? []),
      ...(endpoint === 'vip' ? [] : (linksToMasters('api') ?? [])),
      ...(isExternal
        ? masters.map((n) => ({ kind: 'stores-in', id: `m${n}-etcd`, from: `m${n}`, to: 'etcd' }))
        : []),
    ],
  } as TopologyInput);
}

/** The roles of eight hosts, with at least one master. */
export const arbitraryCast: fc.Arbitrary<readonly (CastRole | undefined)[]> = fc
  .record({
    roles: fc.array(
      fc.constantFrom<CastRole | undefined>(
        'master',
        'master',
        'worker',
        'worker',
        'balancer',
        'balancing worker',
        'etcd',
        undefined,
      ),
      { minLength: 7, maxLength: 7 },
    ),
    isExternal: fc.boolean(),
    first: fc.constantFrom<CastRole>('master', 'master', 'balancing master'),
    at: fc.nat(7),
  })
  .map(({ roles, isExternal, first, at }) => {
    const all = roles.map((role) => (role === 'etcd' && !isExternal ? 'worker' : role));
    return [...all.slice(0, at), first, ...all.slice(at)];
  });
