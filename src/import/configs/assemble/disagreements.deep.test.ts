import { expect, it } from 'vitest';
import { computeTolerance } from '../../../verdict/analysis/compute-tolerance.ts';
import { applyCommand } from '../../../design/commands/apply.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { checkDesign } from '../../../verdict/diagnostics/run.ts';
import {
  resolveConflictCommand,
  isConflictUnresolved,
  type Disagreement,
} from '../../disagreement.ts';
import { importConfigs } from '../read-configs.ts';

const kubeadmConfig = (lines = '', port = 6443): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: 10.0.0.10:${port}
${lines}
`;

const haproxyConfig = (port: number): string => `frontend api
  bind 10.0.0.10:${port}
  mode tcp
  default_backend masters
backend masters
  mode tcp
  server master-1 10.0.0.21:6443 check
  server master-2 10.0.0.22:6443 check
  server master-3 10.0.0.23:6443 check
`;

async function importDesign(files: Readonly<Record<string, string>>) {
  const { result } = await importConfigs(
    Object.entries(files).map(([file, text]) => ({ file, text })),
  );
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  return { disagreements: [], ...result.design };
}

function withAnswer(
  topology: Topology,
  question: Disagreement | undefined,
  text: string,
): Topology {
  const claim = question?.claims.find((each) => each.text === text);
  if (question === undefined || claim === undefined) throw new Error(`no answer ${text}`);
  expect(isConflictUnresolved(question, topology)).toBe(true);
  const result = applyCommand(topology, resolveConflictCommand(question, claim, topology));
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  expect(isConflictUnresolved(question, result.topology)).toBe(false);
  return result.topology;
}

const intactApiStateOf = (topology: Topology) =>
  computeTolerance(indexTopology(topology)).intact.api;

it.each([6443, 8443])('asks for the port of the load balancer, and %i settles it', async (port) => {
  const { topology, disagreements } = await importDesign({
    'kubeadm.yaml': kubeadmConfig(),
    'haproxy.cfg': haproxyConfig(8443),
  });
  expect(disagreements).toMatchObject([
    {
      claims: [
        { text: '8443', place: expect.stringMatching(/^haproxy\.cfg:/) },
        { text: '6443', place: expect.stringMatching(/^kubeadm\.yaml:/) },
      ],
    },
  ]);
  expect(intactApiStateOf(topology)).toBe('unavailable');
  const after = withAnswer(topology, disagreements[0], String(port));
  expect(indexTopology(after).loadBalancers).toMatchObject([{ port }]);
  expect(intactApiStateOf(after)).not.toBe('unavailable');
});

it.each([
  ['podSubnets', 'networking: { podSubnet: X }', '10.244.0.0/16', '10.32.0.0/12'],
  ['serviceSubnets', 'networking: { serviceSubnet: X }', '10.96.0.0/12', '172.20.0.0/16'],
  ['dnsDomain', 'networking: { dnsDomain: X }', 'cluster.local', 'corp.example'],
  ['imageRegistry', 'imageRepository: X', 'registry.example/a', 'registry.example/b'],
] as const)('asks once for %s, with each value once', async (about, line, first, second) => {
  const { topology, disagreements, notes } = await importDesign({
    'a.yaml': kubeadmConfig(line.replace('X', first)),
    'b.yaml': kubeadmConfig(line.replace('X', second)),
    'c.yaml': kubeadmConfig(line.replace('X', second)),
    'haproxy.cfg': haproxyConfig(6443),
  });
  expect(disagreements).toMatchObject([{ about, claims: [{ text: first }, { text: second }] }]);
  expect(notes).toEqual(expect.arrayContaining([...(disagreements[0]?.notes ?? [])]));
  expect(String(withAnswer(topology, disagreements[0], second).cluster[about])).toBe(second);
});

it('asks nothing if the files agree', async () => {
  const files = { 'kubeadm.yaml': kubeadmConfig('', 8443), 'haproxy.cfg': haproxyConfig(8443) };
  expect((await importDesign(files)).disagreements).toEqual([]);
});

it.each([
  ['a master', '10.0.0.21', true],
  ['a name', 'api.example', true],
  ['a load balancer of others', '10.0.0.10', false],
])('says if nothing is known to listen on the port of %s', async (_, endpoint, isSaid) => {
  const { topology } = await importDesign({
    'kubeadm.yaml': kubeadmConfig('', 8443).replace('10.0.0.10', endpoint),
    'hosts.ini': '[kube_control_plane]\nm1 ansible_host=10.0.0.21\nm2 ansible_host=10.0.0.22\n',
  });
  // The port problem is at most conditional, because a load balancer that no file shows may listen
  // on that port.
  const { diagnostics, conditional } = checkDesign(indexTopology(topology));
  const isPortProblem = ({ rule }: { rule: string }): boolean =>
    rule === 'control-plane/endpoint-port';
  expect([diagnostics.some(isPortProblem), conditional.some(isPortProblem)]).toEqual([
    false,
    isSaid,
  ]);
});
