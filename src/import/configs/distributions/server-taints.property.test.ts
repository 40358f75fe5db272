import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { buildDistributionFiles } from '../../../bundle/bundle.ts';
import { completeDesign } from '../../../bundle/draft/complete-design.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { importFiles } from '../../../testing/imports/imported.ts';
import { rancherServers } from '../../../testing/imports/rancher-servers.ts';

/** The taints in the exported config of each server. */
function exportedTaints(design: Topology): string[][] {
  return buildDistributionFiles(completeDesign(design).index)
    .filter(({ path }) => /^hosts\/cp-\d\/.*\/config\.yaml$/.test(path))
    .map(({ content }) => parse(content)['node-taint'] ?? []);
}

const agentOf = (id: string) => ({
  [`agent-1/etc/rancher/${id}/config.yaml`]: `server: https://10.0.0.100:${id === 'k3s' ? 6443 : 9345}\nnode-ip: 10.0.0.21\n`,
});

it.each(['k3s', 'rke2'] as const)('exports the taints that the servers of %s have', async (id) => {
  const arbitraryTaints = fc.subarray([
    'CriticalAddonsOnly=true:NoExecute',
    'node-role.kubernetes.io/control-plane:NoSchedule',
    'example.org/disk=slow:PreferNoSchedule',
  ]);
  await fc.assert(
    fc.property(arbitraryTaints, fc.boolean(), fc.boolean(), async (taints, hasAgent, isApart) => {
      const line = `node-taint: ${JSON.stringify(taints)}`;
      const { topology, lostKeys } = await importFiles({
        ...(isApart ? rancherServers(id, '', line) : rancherServers(id, line)),
        ...(hasAgent && agentOf(id)),
      });
      expect(exportedTaints(topology)).toEqual([taints, taints, taints]);
      expect(lostKeys).not.toContain('node-taint');
    }),
    { numRuns: 8, examples: [[[], true, false]] },
  );
});

it('gives no server the taint of another, and names the key', async () => {
  const files = { ...rancherServers('k3s'), ...agentOf('k3s') };
  const path = 'cp-2/etc/rancher/k3s/config.yaml';
  const { topology, lostKeys } = await importFiles({
    ...files,
    [path]: `${(files as Record<string, string>)[path]}node-taint: [a=b:NoSchedule]\n`,
  });
  expect(exportedTaints(topology)).toEqual([[], [], []]);
  expect(lostKeys).toContain('node-taint');
});

const role = 'node-role.kubernetes.io/control-plane';
const names = ['cp-1', 'cp-2', 'cp-3', 'agent-1'];

it('takes the taints from a list of nodes, without those that Kubernetes sets', async () => {
  const taints = [role, 'node.kubernetes.io/unschedulable'].map((key) => ({
    key,
    effect: 'NoSchedule',
  }));
  const items = names.map((name, at) => ({
    kind: 'Node',
    metadata: { name, labels: at < 3 ? { [role]: '', 'node-role.kubernetes.io/etcd': '' } : {} },
    spec: at < 3 ? { taints } : {},
    status: {
      addresses: [{ type: 'InternalIP', address: `10.0.0.1${at + 1}` }],
      nodeInfo: { kubeletVersion: 'v1.36.4+k3s1' },
    },
  }));
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2);
  const { topology } = await importFiles({ 'nodes.json': list });
  expect(exportedTaints(topology)).toEqual([1, 2, 3].map(() => [`${role}:NoSchedule`]));
});

it('adds no taint if the files show none, also to a design that was stored without them', async () => {
  const rows = names.map(
    (name, at) =>
      `${name}   Ready   ${at < 3 ? 'control-plane,etcd' : '<none>'}   9d   v1.36.4+k3s1   10.0.0.1${at + 1}`,
  );
  const table = ['NAME   STATUS   ROLES   AGE   VERSION   INTERNAL-IP', ...rows, ''].join('\n');
  const { topology } = await importFiles({ 'nodes.txt': table });
  expect(exportedTaints(topology)).toEqual([[], [], []]);
  const { serverTaints: _, ...checks } = topology.checks;
  const stored = { ...topology, checks: { ...checks, changedKeys: ['node-taint'] } };
  expect(exportedTaints(stored)).toEqual([[], [], []]);
});
