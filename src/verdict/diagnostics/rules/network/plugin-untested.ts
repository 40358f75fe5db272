import { hasInventory } from '../../../../design/model/control-plane/installer.ts';
import { isRunningCluster } from '../../../../design/model/provenance/running-cluster.ts';
import {
  newestKubernetesOfCalico,
  pluginChartVersions,
} from '../../../../design/model/releases/installers.ts';
import { parseRelease } from '../../../../design/model/releases/release.ts';
import { networkPluginOf } from '../../../../design/site/network-plugin.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const minorOf = (version: string): number => parseRelease(version)?.minor ?? 0;

export const rule = ruleOnDesign({
  id: 'network/plugin-untested',
  severity: 'info',
  title: 'Calico is untested with this Kubernetes',
  says: {
    newer:
      'The bundle installs Calico {chart}, which is tested up to Kubernetes {newest}. This design uses {version}.',
  },
  why: 'Calico may work with a newer Kubernetes, but its makers recommend a version that they have tested with it.',
  remedy:
    'Enter a Calico version that supports your Kubernetes in the Helm commands, or choose another plugin.',
  field: 'podNetwork',
  references: ['Calico, “System requirements”'],
  wrong: ({ topology: { cluster } }, { design }) => {
    // Kubespray, KubeKey and kubeasz bring their own Calico, and a running cluster has one.
    if (hasInventory(cluster.installer)) return false;
    if (networkPluginOf(cluster).kind !== 'calico' || isRunningCluster(design.topology))
      return false;
    const [version, newest] = [cluster.kubernetesVersion, newestKubernetesOfCalico];
    const data = { chart: pluginChartVersions.calico, newest, version };
    return minorOf(version) > minorOf(newest) && { data };
  },
  fix: null,
});
