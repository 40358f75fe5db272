import { renameSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { expectExitStatus, hostsWithHarmCheck } from '../../testing/hosts/simulated-cluster.ts';
import { topology } from '../../testing/topology-builder.ts';

function designOnGcp(zoneName: (name: string) => string): Topology {
  const design = withAddressesByName(
    topology()
      .cluster({ environment: 'gcp', endpoint: '10.0.0.100' })
      .zones(3)
      .stacked(3)
      .cloudLoadBalancer('gcp', { address: '10.0.0.100' })
      .build(),
  );
  const failureDomains = design.failureDomains.map((each) => ({
    ...each,
    name: zoneName(each.name),
  }));
  return { ...design, failureDomains };
}
const named = designOnGcp((name) => name.replace('zone', 'europe-west1'));
const unnamed = designOnGcp((name) => name);

it('creates the load balancer with OpenTofu, and has no master as a target while it joins', () => {
  const hosts = hostsWithHarmCheck(named);
  const bin = path.join(hosts.folder, '../bin');
  renameSync(path.join(bin, 'terraform'), path.join(bin, 'tofu'));
  const leftOut = () => hosts.read('cluster/terraform')?.match(/master-\d/g) ?? [];
  expectExitStatus(0, hosts.setup(['--to', '1']));
  expect(leftOut()).toEqual(['master-2', 'master-3']);
  expect(expectExitStatus(0, hosts.setup())).toContain('operator_cidrs');
  expect(leftOut()).toEqual([]);

  hosts.wipe('master-1');
  expectExitStatus(0, hosts.setup([], { input: 'yes\n' }));
  expect(leftOut()).toEqual([]);

  // A running cluster is not refused for its labels.
  hosts.exportDesign(unnamed);
  expectExitStatus(0, hosts.setup());
});

it('stops at step 0 if the nodes of a new cluster would get no zone label', () => {
  const hosts = hostsWithHarmCheck(unnamed);
  const said = expectExitStatus(1, hosts.setup());
  expect(said).toMatch(/zone-a, zone-b, zone-c.*to the name that your provider uses/);
  expect([hosts.read('cluster/terraform'), hosts.read('master-1/packages')]).toEqual([
    undefined,
    undefined,
  ]);
});
