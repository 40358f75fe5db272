import { hasInventory } from '../../../../design/model/control-plane/installer.ts';
import { isRunningCluster } from '../../../../design/model/provenance/running-cluster.ts';
import {
  newestKubernetesOfPlugin,
  pluginChartVersions,
} from '../../../../design/model/releases/installers.ts';
import { parseRelease } from '../../../../design/model/releases/release.ts';
import { networkPluginOf, networkPlugins } from '../../../../design/site/network-plugin.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const minorOf = (version: string): number => parseRelease(version)?.minor ?? 0;

export const rule = ruleOnDesign({
  id: 'network/plugin-untested',
  severity: 'info',
  title: 'Plugin untested with this Kubernetes version',
  says: {
    newer:
      'The bundle installs {plugin} {chart}, which is tested only up to Kubernetes {newest}. It may not work with {version}, which this design uses.',
  },
  why: 'A network plugin may work with a newer Kubernetes version, but its maintainers recommend using a tested combination.',
  remedy:
    'In the Helm commands, specify a plugin version that supports your Kubernetes version, or choose an older Kubernetes version.',
  field: 'podNetwork',
  references: ['Calico, “System requirements”', 'Cilium, “Kubernetes Compatibility”'],
  wrong: ({ topology: { cluster } }, { design }) => {
    // Kubespray, KubeKey and kubeasz bring their own plugin, and a running cluster has one.
    if (hasInventory(cluster.installer)) return false;
    const { kind } = networkPluginOf(cluster);
    if ((kind !== 'calico' && kind !== 'cilium') || isRunningCluster(design.topology)) return false;
    const [version, newest] = [cluster.kubernetesVersion, newestKubernetesOfPlugin[kind]];
    const plugin = networkPlugins[kind].name;
    const data = { plugin, chart: pluginChartVersions[kind], newest, version };
    return minorOf(version) > minorOf(newest) && { data };
  },
  fix: null,
});
