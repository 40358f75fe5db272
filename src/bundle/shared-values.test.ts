import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { topology } from '../testing/topology-builder.ts';
import { findSharedValues } from './shared-values.ts';

function cluster(word: string, network: string, clusterName = 'kubernetes'): Topology {
  const builder = topology().cluster({ clusterName, endpoint: `k8s-${word}.corp.lan` });
  const design = builder.stacked(3).kubeVip(`${network}.100`).build();
  for (const [at, host] of design.hosts.entries())
    Object.assign(host, { name: `${word}-cp${at}`, addresses: [`${network}.${21 + at}`] });
  design.etcdClusters[0]!.backupTarget = `s3://etcd/${network}`;
  return design;
}

const sharedBy = (one: Topology, other: Topology): readonly string[] =>
  findSharedValues(indexTopology(one), [{ name: 'other', index: indexTopology(other) }]).flatMap(
    ({ values }) => values,
  );

it('finds the API name and the address that staging has kept', () => {
  const staging = cluster('stg', '10.2.0');
  staging.cluster.endpoint = 'K8S-prd.corp.lan';
  staging.hosts[2]!.addresses = ['10.1.0.23'];
  expect(sharedBy(staging, cluster('prd', '10.1.0'))).toEqual(['k8s-prd.corp.lan', '10.1.0.23']);
});

it('tells clusters by their names, if both have one', () => {
  expect(sharedBy(cluster('a', '10.1.0', 'one'), cluster('a', '10.1.0', 'two'))).toHaveLength(5);
  expect(sharedBy(cluster('a', '10.1.0', 'one'), cluster('b', '10.1.0', 'one'))).toEqual([]);
});

it('finds nothing in a plain copy, a variant or a finished staging', () => {
  const others = [cluster('prd', '10.1.0'), cluster('prd', '10.2.0'), cluster('stg', '10.2.0')];
  expect(others.flatMap((other) => sharedBy(other, cluster('prd', '10.1.0')))).toEqual([]);
});

it('takes an unnamed draft with the same addresses for an earlier option', () => {
  const option = cluster('option', '10.1.0');
  option.hosts[2]!.addresses = [];
  expect(sharedBy(cluster('prd', '10.1.0', 'prd'), option)).toEqual([]);
});

it('ignores the examples of the templates, also in clusters with different names', () => {
  const designs = templates.map((template) => {
    const design = template.build();
    return { ...design, cluster: { ...design.cluster, clusterName: template.id } };
  });
  expect(designs.flatMap((one) => designs.flatMap((other) => sharedBy(one, other)))).toEqual([]);
});
