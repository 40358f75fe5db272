/// <reference types="vite/client" />
import { apiVersion, topologySchema, type Topology } from '../../design/model/topology.ts';

/**
 * Models with results from an independent fault tree analyser: SCRAM 0.16.2, exact with decision
 * diagrams, to 17 digits. The models are in `oracle/*.json`, the results in `oracle/expected.json`.
 * For the models named x…, SCRAM gave no result within two minutes.
 */
interface OracleModel {
  readonly nodes: readonly {
    readonly id: string;
    readonly kind: 'region' | 'zone' | 'rack' | 'host';
    readonly parent: string | null;
    readonly p: number;
  }[];
  readonly comps: readonly {
    readonly id: string;
    readonly role: 'lb' | 'api' | 'etcd';
    readonly host: string;
    readonly p: number;
  }[];
  readonly variant: 'ext' | 'stk';
}

export interface OracleResult {
  readonly basicEvents: number;
  readonly minimalCutSets: number;
  readonly unavailability: string;
  readonly countByOrder: readonly number[];
}

const files: Readonly<Record<string, unknown>> = import.meta.glob('./oracle/*.json', {
  eager: true,
  import: 'default',
});

function oracleFixture(name: string): unknown {
  return files[`./oracle/${name}.json`];
}

export function oracleResults(): Readonly<Record<string, OracleResult>> {
  return oracleFixture('expected') as Record<string, OracleResult>;
}

const kinds = { lb: 'load-balancer', api: 'control-plane', etcd: 'etcd' } as const;

/**
 * Converts a model to a topology. Any load balancer can hold the VIP, and each forwards to all
 * masters. One event covers all processes of a component, so single processes never fail.
 */
export function oracleTopology(name: string): Topology {
  const { nodes, comps, variant } = oracleFixture(name) as OracleModel;
  const availability = ({ p }: { p: number }): number => 1 - p;
  const idsWithRole = (role: 'lb' | 'api' | 'etcd'): string[] =>
    comps.filter((component) => component.role === role).map(({ id }) => id);
  const placement = variant === 'stk' ? 'stacked' : 'external';
  return topologySchema.parse({
    apiVersion,
    kind: 'Topology',
    metadata: { name },
    failureDomains: nodes
      .filter(({ kind }) => kind !== 'host')
      .map((node) => ({
        id: node.id,
        kind: node.kind,
        name: node.id,
        ...(node.parent === null ? {} : { parent: node.parent }),
        availability: availability(node),
      })),
    hosts: nodes
      .filter(({ kind }) => kind === 'host')
      .map((node) => ({
        id: node.id,
        name: node.id,
        failureDomain: node.parent,
        availability: availability(node),
      })),
    components: comps.map((component) => ({
      id: component.id,
      kind: kinds[component.role],
      name: component.id,
      host: component.host,
      availability: availability(component),
    })),
    etcdClusters: [
      {
        id: 'etcd',
        name: 'etcd',
        placement,
        members: idsWithRole('etcd').map((component) => ({ component })),
      },
    ],
    endpoints: [{ id: 'vip', kind: 'vip', name: 'vip', members: idsWithRole('lb') }],
    links: [
      ...idsWithRole('lb').flatMap((from) =>
        idsWithRole('api').map((to) => ({ id: `${from}-${to}`, kind: 'forwards', from, to })),
      ),
      ...(variant === 'stk'
        ? []
        : idsWithRole('api').map((from) => ({
            id: `${from}-etcd`,
            kind: 'stores-in',
            from,
            to: 'etcd',
          }))),
    ],
  });
}
