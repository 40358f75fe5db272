import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

/** A cluster that is ready to install, and whose names all have the word `prd`. */
export function productionDesign(): Topology {
  const design = topology('Production')
    .cluster({ clusterName: 'prd', endpoint: 'k8s-prd.shop.lan' })
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .oneSegment()
    .build();
  for (const each of [...design.hosts, ...design.components]) each.name = `prd-${each.name}`;
  for (const host of design.hosts) host.interface = 'ens192';
  design.etcdClusters[0]!.backupTarget = 's3://etcd/prd';
  return design;
}
