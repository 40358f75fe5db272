import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { domainOfKind, indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { buildSite } from '../../../design/site/site.ts';
import {
  arbitraryDistributionShape,
  distributionDesign,
} from '../../../testing/designs/distribution-designs.ts';
import { importFiles } from '../../../testing/imports/imported.ts';
import { computeTolerance } from '../../../verdict/analysis/compute-tolerance.ts';

/**
 * Summarises what must survive an export and import.
 * @param hasName whether a file shows that clients use the endpoint name, not only that the
 * certificate has it
 */
function roundTripSummary(design: Topology, hasName: boolean) {
  const index = indexTopology(design);
  const { hosts, endpoint } = buildSite(index);
  const { intact, tolerates } = computeTolerance(index);
  const areServersNodes =
    design.cluster.installer !== 'k0s' ||
    hosts.every(({ controlPlane, worker }) => controlPlane ?? !worker);
  return {
    installer: design.cluster.installer,
    hosts: hosts
      .map(({ name, address, loadBalancer, controlPlane, worker, etcd }) =>
        [name, address, loadBalancer?.kind, (controlPlane ?? worker)?.kind, etcd?.kind].join(' '),
      )
      .toSorted(),
    // Zones come from node labels. If there are workers, k0s controllers are not nodes and have
    // none.
    zones: hosts
      .filter(
        ({ controlPlane, worker, etcd }) => worker ?? (areServersNodes && (controlPlane ?? etcd)),
      )
      .map(({ name, host }) => `${name} ${domainOfKind(index, host, 'zone')?.name}`)
      .toSorted(),
    etcd: design.etcdClusters.map((each) => [
      each.placement,
      each.electionTimeout,
      each.quotaBackendBytes,
    ]),
    endpoint:
      endpoint.endpoint?.kind === 'node-proxy' ? 'proxy' : hasName ? endpoint.host : endpoint.drawn,
    port: endpoint.port,
    // `changed-keys.property.test.ts` checks the kind `export`.
    leftOut: (design.checks.leftOut ?? []).flatMap(({ kind, about }) =>
      kind === 'export' ? [] : `${kind} ${about}`,
    ),
    verdict: [intact.api, tolerates.host?.tolerated],
  };
}

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'reads the exported files of %s as their design',
  async (installer) => {
    await fc.assert(
      fc.property(arbitraryDistributionShape(installer), async (shape) => {
        const { front, setting, hasEtcdHosts, workers } = shape;
        const isOutside = front === 'outside' || front === 'cloud';
        const hasName =
          installer === 'talos' ||
          (hasEtcdHosts === false && (front === 'pair' || isOutside)) ||
          (isOutside && workers !== 0);
        // Skips ambiguous cases: if no host joins through the load balancer, either of two
        // certificate names could be the endpoint.
        fc.pre(hasName || !isOutside || setting !== 'company');
        const design = distributionDesign(shape);
        const files = buildBundle(design, { language: 'en' }).files.filter(({ path }) =>
          /^(?:hosts|tools\/talos|tools\/k0s)\//.test(path),
        );
        const { topology } = await importFiles(
          Object.fromEntries(files.map(({ path, content }) => [path, content])),
        );

        // The address is reported as left out, because no file says that the endpoint name resolves
        // to it.
        const leftOut = isOutside && setting === 'company' ? ['address 10.0.0.100'] : [];
        expect(roundTripSummary(topology, hasName)).toEqual({
          ...roundTripSummary(design, hasName),
          leftOut,
        });
      }),
      {
        numRuns: 13,
        examples: [
          [
            {
              installer,
              front: 'outside',
              setting: 'company',
              hasZones: true,
              hasEtcdHosts: installer === 'k3s' || installer === 'rke2',
            },
          ],
          [{ installer, front: 'proxy', setting: 'plain', hasZones: true, hasEtcdHosts: false }],
        ],
      },
    );
  },
);
