import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { connectionCsv } from '../../report/connection-table.ts';
import { networkConnectionsOf } from '../../report/connections.ts';
import { defaultCniName } from '../../design/model/control-plane/installer.ts';
import { distributionDesign } from '../../testing/designs/distribution-designs.ts';
import { buildDesignBundle } from '../design-bundle.ts';

it.each([
  // The inventory leaves the choice to Kubespray, whose default is Calico.
  ['kubespray', /^(?!.*kube_network_plugin).*kube_pods_subnet/s],
  ['kubekey', /type: calico/],
  ['kubeasz', /CLUSTER_NETWORK="calico"/],
] as const)('shows the pod network that %s installs as the default', (installer, setting) => {
  const design = distributionDesign({ installer: 'k3s', front: 'pair' });
  const cluster = { ...design.cluster, installer };
  const { files } = buildDesignBundle({ ...design, cluster }, 'en');
  const own = files.filter(({ path }) => path.startsWith(`tools/${installer}/`));
  expect(own.map(({ content }) => content).join('')).toMatch(setting);
  expect(defaultCniName(cluster)).toBe('Calico');
});

it.each([
  ['kubespray', 'flannel', 'kube_network_plugin: flannel', '8472'],
  ['kubespray', 'cilium', 'kube_owner: root', '8472'],
  ['kubespray', 'calico', 'kube_network_plugin: calico', '4789'],
  ['kubekey', 'Cilium', 'type: cilium', '8472'],
  ['kubekey', 'calico', 'type: calico', '179'],
  ['kubeasz', 'flannel', 'CLUSTER_NETWORK="flannel"', '8472'],
  ['kubeasz', 'calico', 'CLUSTER_NETWORK="calico"', '179'],
  ['kubeasz', 'none', 'CLUSTER_NETWORK="calico"', '179'],
  ['kubekey', '', 'type: calico', '179'],
] as const)('has files and ports of %s for “%s”', (installer, podNetwork, setting, port) => {
  const base = distributionDesign({ installer: 'k3s', front: 'pair' });
  const design = { ...base, cluster: { ...base.cluster, installer, podNetwork } };
  const { files } = buildDesignBundle(design, 'en');
  const all = files.map(({ content }) => content).join('');
  expect(all).toContain(setting);
  expect(/ignore these.*Network plugin/i.test(all)).toBe(podNetwork === 'none');
  const ports = connectionCsv(indexTopology(design), 'en').match(/\b(?:179|4789|8472)\b/g);
  expect([...new Set(ports)]).toEqual([port]);
});

it.each([
  ['kubeasz', 'calico', true],
  ['kubeasz', 'flannel', false],
  ['kubekey', 'calico', false],
] as const)('lets the workers of %s with %s reach etcd: %s', (installer, podNetwork, isOpen) => {
  const base = distributionDesign({ installer: 'k3s', front: 'pair' });
  const index = indexTopology({ ...base, cluster: { ...base.cluster, installer, podNetwork } });
  const worker = index.workers[0]!.host;
  const reached = networkConnectionsOf(index)
    .filter(({ port, from }) => port === 2379 && from.some(({ id }) => id === worker))
    .flatMap(({ to }) => to.map(({ id }) => id));
  expect(reached).toEqual(isOpen ? index.etcdMembers.map(({ host }) => host) : []);
});
