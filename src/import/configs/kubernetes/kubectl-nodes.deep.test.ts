import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubectlNodesReader } from './kubectl-nodes.ts';

interface Shown {
  readonly roles?: readonly string[];
  readonly taints?: readonly object[];
  readonly version?: string;
  readonly ready?: string;
}

function nodeObject(
  name: string,
  last: number,
  { roles = [], taints = [], ...more }: Shown = {},
): object {
  const ofRole = roles.map((role): [string, string] => [`node-role.kubernetes.io/${role}`, '']);
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: { ...Object.fromEntries(ofRole), 'topology.kubernetes.io/zone': `zone-${last}` },
    },
    spec: { taints, providerID: `aws:///eu-west-1a/i-${last}` },
    status: {
      addresses: [
        { type: 'ExternalIP', address: `192.0.2.${last}` },
        { type: 'InternalIP', address: `10.0.0.${last}` },
        { type: 'Hostname', address: name },
      ],
      capacity: { cpu: '4', memory: '16393180Ki' },
      conditions: [{ type: 'Ready', status: more.ready ?? 'True' }],
      nodeInfo: { kubeletVersion: more.version ?? 'v1.34.2+k3s1' },
    },
  };
}

const taints = [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }];
const nodeListJson = (...items: readonly object[]): string =>
  JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, null, 2);

it('reads role, location and size of nodes', () => {
  const { of, notes } = readConfig(
    kubectlNodesReader,
    nodeListJson(
      nodeObject('m1', 11, { roles: ['control-plane'], taints }),
      nodeObject('m2', 12, { roles: ['control-plane', 'etcd', 'master'], version: 'v1.33.7' }),
      nodeObject('w1', 31, { ready: 'Unknown' }),
    ),
  );
  const [first, second, third] = of('machine');
  expect(first).toEqual({
    kind: 'machine',
    at: { file: 'file', line: 8 },
    machine: { names: ['m1'], addresses: ['10.0.0.11'] },
    roles: ['control-plane'],
    isNode: true,
    taints: ['node-role.kubernetes.io/control-plane:NoSchedule'],
    settings: { cpus: 4, memoryGiB: 16 },
    version: '1.34.2',
    zone: 'zone-11',
  });
  expect(second).toMatchObject({ roles: ['control-plane', 'etcd', 'worker'], version: '1.33.7' });
  expect(third?.roles).toEqual(['worker']);
  expect(of('cluster')).toMatchObject([
    { settings: { kubernetesVersion: '1.33.7', environment: 'aws' } },
  ]);
  expect(of('state')).toMatchObject([{ of: { names: ['w1'] }, fault: 'not-ready' }]);
  expect(notes).toEqual([]);
});

it('reads a node in YAML, and notes that a managed cluster hides its masters', () => {
  const { of, notes } = readConfig(
    kubectlNodesReader,
    `apiVersion: v1
kind: Node
metadata:
  name: w1
status:
  addresses:
  - address: 10.0.0.31
    type: InternalIP
`,
  );
  expect(of('machine')).toMatchObject([{ machine: { names: ['w1'], addresses: ['10.0.0.31'] } }]);
  expect(notes).toEqual([expect.stringMatching(/^1 none of these nodes is a master/)]);
});

it('reports an empty list of nodes', () => {
  const empty = '{ "apiVersion": "v1", "items": [], "kind": "NodeList" }';
  expect(() => readConfig(kubectlNodesReader, empty)).toThrow(/no nodes/);
  expect(kubectlNodesReader.canRead('apiVersion: v1\nkind: Pod\n', 'x')).toBe(false);
});
