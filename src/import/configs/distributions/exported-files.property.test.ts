import fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { domainOfKind, indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { buildSite } from '../../../design/site/site.ts';
import {
  arbitraryDistributionShape,
  distributionDesign,
} from '../../../testing/distribution-designs.ts';
import { importFiles } from '../../../testing/imported.ts';
import { computeVerdict } from '../../../verdict/analysis/compute-verdict.ts';

/** @param hasName whether a file shows that clients use the name, and not only the certificate */
function essenceOf(design: Topology, hasName: boolean) {
  const index = indexTopology(design);
  const { hosts, endpoint } = buildSite(index);
  const { intact, tolerates } = computeVerdict(index);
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
    // Only nodes have labels. With workers, the controllers of k0s are no nodes.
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
    leftOut: (design.checks.leftOut ?? []).map(({ kind, about }) => `${kind} ${about}`),
    verdict: [intact.api, tolerates.host?.tolerated],
  };
}

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'reads the exported files of %s as their design',
  async (installer) => {
    await fc.assert(
      fc.asyncProperty(arbitraryDistributionShape(installer), async (shape) => {
        const { front, setting, hasEtcdHosts, workers } = shape;
        const isOutside = front === 'outside' || front === 'cloud';
        const hasName =
          installer === 'talos' ||
          (hasEtcdHosts === false && (front === 'pair' || isOutside)) ||
          (isOutside && workers !== 0);
        // If no host joins there, no file says which of two names in the certificate is the load balancer.
        fc.pre(hasName || !isOutside || setting !== 'company');
        const design = distributionDesign(shape);
        const files = buildBundle(design, { language: 'en' }).files.filter(({ path }) =>
          /^(?:hosts|tools\/talos|tools\/k0s)\//.test(path),
        );
        const { topology } = await importFiles(
          Object.fromEntries(files.map(({ path, content }) => [path, content])),
        );

        // Only DNS knows that the name leads to the address beside it in the certificate.
        const leftOut = isOutside && setting === 'company' ? ['address 10.0.0.100'] : [];
        expect(essenceOf(topology, hasName)).toEqual({ ...essenceOf(design, hasName), leftOut });
      }),
      {
        numRuns: 25,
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
        ],
      },
    );
  },
);
