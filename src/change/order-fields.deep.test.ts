import { expect, it } from 'vitest';
import { settingsChecksumFile } from '../bundle/runner/settings-checksum-file.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';
import { shopDesign } from '../testing/hosts/simulated-cluster.ts';
import { planChange } from './make-plan.ts';

it('sees no change on a host in disk sizes, VLANs or the operating system', () => {
  const before = shopDesign(3, 1);
  const after: Topology = {
    ...before,
    cluster: { ...before.cluster, operatingSystem: 'Ubuntu 24.04' },
    hosts: before.hosts.map((host) => ({ ...host, diskGiB: 100, vlan: 120 })),
  };
  const checksumsOf = (design: Topology): string =>
    settingsChecksumFile(indexTopology(design), 'test', 'file').content;
  expect(planChange(before, after, { dead: [] })).toMatchObject({ steps: [], obstacles: [] });
  expect(checksumsOf(after)).toBe(checksumsOf(before));
});
