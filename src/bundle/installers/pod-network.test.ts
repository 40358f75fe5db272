import { expect, it } from 'vitest';
import { usualPluginName } from '../../design/model/installer.ts';
import { distributionDesign } from '../../testing/distribution-designs.ts';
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
  expect(usualPluginName(cluster)).toBe('Calico');
});
