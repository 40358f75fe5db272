import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findIntegrityIssues } from '../../design/model/parsing/integrity.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import {
  cloudLoadBalancerSchema,
  clusterSchema,
  controlPlaneSchema,
  etcdClusterSchema,
  hostSchema,
  loadBalancerSchema,
  networkSchema,
  vipEndpointSchema,
  workerSchema,
} from '../../design/model/topology.ts';
import { arbitraryBrokenTopology } from './arbitrary-broken-topology.ts';
import { arbitraryTopology } from './arbitrary-topology.ts';

const jsonRoundTrip = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('arbitraryTopology', () => {
  it('creates valid designs', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), (topology) => {
        expect(parseTopology(jsonRoundTrip(topology))).toMatchObject({ ok: true });
      }),
    );
  });

  it('covers what matters: voters, VIPs, links, zones', async () => {
    const seen = await fc.sample(arbitraryTopology(), { numRuns: 200, seed: 7 });
    const some = (test: (topology: (typeof seen)[number]) => boolean) => seen.some(test);
    expect(some(({ etcdClusters }) => (etcdClusters[0]?.members.length ?? 0) >= 3)).toBe(true);
    expect(
      some(({ endpoints }) => endpoints.some((e) => e.kind === 'vip' && e.members.length > 1)),
    ).toBe(true);
    expect(some(({ links }) => links.some(({ kind }) => kind === 'stores-in'))).toBe(true);
    expect(some(({ links }) => links.some(({ kind }) => kind === 'forwards'))).toBe(true);
    expect(some(({ failureDomains }) => failureDomains.some(({ parent }) => parent))).toBe(true);
  });

  it('includes every property of every part', async () => {
    const seen = await fc.sample(arbitraryTopology(), { numRuns: 300, seed: 7 });
    const components = seen.flatMap((topology) => topology.components);
    const endpoints = seen.flatMap((topology) => topology.endpoints);
    const ofKind = <T extends { kind: string }>(all: readonly T[], kind: string) =>
      all.filter((each) => each.kind === kind);
    const parts: [{ shape: object }, readonly object[]][] = [
      [hostSchema, seen.flatMap(({ hosts }) => hosts)],
      [loadBalancerSchema, ofKind(components, 'load-balancer')],
      [controlPlaneSchema, ofKind(components, 'control-plane')],
      [workerSchema, ofKind(components, 'worker')],
      [vipEndpointSchema, ofKind(endpoints, 'vip')],
      [cloudLoadBalancerSchema, ofKind(endpoints, 'cloud-lb')],
      [etcdClusterSchema, seen.flatMap(({ etcdClusters }) => etcdClusters)],
      [clusterSchema, seen.map(({ cluster }) => cluster)],
      [networkSchema, seen.map(({ network }) => network)],
    ];
    for (const [schema, made] of parts) {
      const names = new Set(made.flatMap((each) => Object.keys(each)));
      expect([...names]).toEqual(expect.arrayContaining(Object.keys(schema.shape)));
    }
  });
});

describe('arbitraryBrokenTopology', () => {
  it('mostly creates designs that match the schema but cannot be opened', async () => {
    const broken = await fc.sample(arbitraryBrokenTopology(), { numRuns: 100, seed: 7 });
    const refused = broken.filter((topology) => findIntegrityIssues(topology).length > 0);
    expect(refused.length).toBeGreaterThan(60);
  });
});
