import { expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { importConfigs } from '../read-configs.ts';

async function designOf(...texts: string[]) {
  const { result } = await importConfigs(texts.map((text, at) => ({ file: `file-${at}`, text })));
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  const { topology, notes } = result.design;
  const elements = result.design.elements.map(
    ({ name, readAs, evidence }) => `${readAs} ${name}: ${renderMessage(evidence, 'en')}`,
  );
  return { ...topology, elements, notes: notes.map((note) => renderMessage(note, 'en')) };
}

const inventory = `[kube_control_plane]
node1 ip=10.0.0.11 etcd_member_name=etcd1
[etcd]
node1
[kube_node]
node1
node2 ip=10.0.0.12
`;

it('adds a worker to a master that runs pods, and names etcd like its members', async () => {
  const { components, notes } = await designOf(inventory);
  expect(components.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'control-plane node1',
    'etcd etcd1',
    'worker node1',
    'worker node2',
  ]);
  expect(notes).toEqual([
    expect.stringMatching(/etcd version/),
    expect.stringMatching(/controlPlaneEndpoint/),
    expect.stringMatching(/kubernetesVersion/),
    expect.stringMatching(/podSubnet, serviceSubnet, so it uses the Kubespray defaults/),
  ]);
});

it('reports that settings alone describe no hosts', async () => {
  const { hosts, cluster, notes } = await designOf('kube_version: v1.34.1\n');
  expect(hosts).toEqual([]);
  expect(cluster.kubernetesVersion).toBe('1.34.1');
  expect(notes).toContainEqual(
    expect.stringMatching(/^Quorate could not determine what runs on any host/),
  );
});

it('refuses a hosts file alone if its names do not say what runs on a host', async () => {
  const hosts = '127.0.0.1 localhost\n10.0.0.11 node-1\n10.0.0.21 tiger\n';
  await expect(designOf(hosts)).rejects.toThrow(
    'not what runs on the hosts. Also import an inventory',
  );
});

it('names masters that are only in the certificate', async () => {
  const kubeadm = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer: { certSANs: [node1, node3] }
`;
  const { notes } = await designOf(kubeadm, inventory);
  expect(notes).toContainEqual(expect.stringMatching(/^file-0:3: .*also includes node3,/));
});

it('merges member lists of members that joined one after the other', async () => {
  const pod = (name: string, list: string): string => `apiVersion: v1
kind: Pod
metadata:
  labels:
    tier: control-plane
spec:
  containers:
  - command: [etcd, --name=${name}, "--initial-cluster=${list}"]
`;
  const [one, two, three] = [
    'a=https://10.0.0.1:2380',
    'b=https://10.0.0.2:2380',
    'c=https://10.0.0.3:2380',
  ];
  const { etcdClusters, notes } = await designOf(
    pod('a', `${one}`),
    pod('b', `${one},${two}`),
    pod('c', `${one},${two},${three}`),
  );
  expect(etcdClusters).toMatchObject([{ placement: 'stacked', quotaBackendBytes: 0 }]);
  expect(etcdClusters[0]?.members).toHaveLength(3);
  expect(notes).toEqual([
    expect.stringMatching(/controlPlaneEndpoint/),
    expect.stringMatching(/^Quorate did not find kubernetesVersion/),
  ]);
});

it('shows where an inventory names a load balancer', async () => {
  const { elements } = await designOf(`${inventory}[loadbalancers]\nlb1 ip=10.0.0.41\n`);
  expect(elements).toContain('load-balancer lb1: file-0:9');
});
