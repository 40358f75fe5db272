import { withExamples, exampleInterface } from '../design/model/examples.ts';
import type { Topology } from '../design/model/topology.ts';
import { placeOfFact, type FactId, type UnknownFact } from '../design/model/unknown.ts';

interface Origins {
  /** What no file says about single elements. */
  readonly ofElements?: readonly UnknownFact[];
  /** Whether a file says that a host has the usual interface. */
  readonly hasInterfaces?: boolean;
}

/**
 * Lists in an imported design what its files do not say: the given facts, about each element that
 * has them, and facts that no file of any kind contains.
 */
export function withUnknown(
  topology: Topology,
  facts: readonly FactId[],
  { ofElements = [], hasInterfaces = false }: Origins = {},
): Topology {
  const unknown: UnknownFact[] = [
    ...[...new Set(facts)].flatMap((fact): UnknownFact[] => {
      const list = placeOfFact({ fact })?.list ?? 'cluster';
      return list === 'cluster'
        ? [{ fact }]
        : topology[list].map(({ id: element }) => ({ fact, element }));
    }),
    ...ofElements,
    ...topology.hosts.flatMap(({ id: element, addresses }): UnknownFact[] =>
      addresses.length === 0 ? [{ fact: 'address', element }] : [],
    ),
    ...topology.endpoints.flatMap(({ id: element, ...endpoint }): UnknownFact[] =>
      // A provider chooses the address when it creates the load balancer.
      endpoint.kind === 'cloud-lb' && endpoint.address === ''
        ? [{ fact: 'vip-address', element }]
        : [],
    ),
    ...preparationsOf(topology),
    ...topology.etcdClusters.flatMap(({ id: element, ...cluster }): UnknownFact[] => [
      ...(cluster.backupTarget === undefined ? [{ fact: 'backup' as const, element }] : []),
      ...(cluster.placement === 'external' &&
      cluster.certificateDays === undefined &&
      cluster.certificateRenewal === undefined
        ? [{ fact: 'certificate-lifetime' as const, element }]
        : []),
    ]),
  ];
  const marked = withExamples(topology, hasInterfaces ? [] : [exampleInterface]);
  if (unknown.length === 0) return marked;
  return { ...marked, checks: { ...marked.checks, unknown: unknown.map((each) => ({ ...each })) } };
}

/** What some settings need on the hosts, outside the files that an import reads. */
function preparationsOf({ cluster, components, endpoints }: Topology): UnknownFact[] {
  const bound = components.filter(
    (each) => each.kind === 'load-balancer' && each.bindTo === 'vip' && each.nonlocalBind !== true,
  );
  const withUser = endpoints.filter(
    (each) => each.kind === 'vip' && (each.checkUser ?? 'root') !== 'root',
  );
  const indirect = endpoints.filter(
    (each) =>
      each.kind === 'cloud-lb' ||
      (each.kind === 'node-proxy' && each.port !== cluster.apiServerPort),
  );
  return [
    ...bound.map(({ id }) => ({ fact: 'nonlocal-bind' as const, element: id })),
    ...withUser.map(({ id }) => ({ fact: 'check-user' as const, element: id })),
    ...indirect.map(({ id }) => ({ fact: 'master-access' as const, element: id })),
  ];
}
