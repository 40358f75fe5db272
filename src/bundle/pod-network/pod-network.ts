import type { Cluster } from '../../design/model/topology.ts';
import { networkPluginOf } from '../../design/site/network-plugin.ts';
import { command, sh } from '../../format/shell.ts';
import { printYaml } from '../../format/yaml.ts';
import type { BundleFile, ExportContext, Exporter } from '../exporter.ts';
import { pluginCharts } from './charts.ts';
import { flannelScript, flannelScriptPath } from './flannel.ts';

/** `pod-network/`: the network plugin, with the values of the design. */
export const podNetworkExporter: Exporter = {
  id: 'pod-network',
  title: { en: 'Pod network' },
  export: (context) => ({
    files: context.site.controlPlanes.length === 0 ? [] : networkPluginFiles(context),
    notes: [],
  }),
};

function networkPluginFiles(context: ExportContext): BundleFile[] {
  const { cluster } = context.index.topology;
  const { kind } = networkPluginOf(cluster);
  if (kind === 'flannel') {
    const content = flannelScript(context.header, cluster);
    return [{ path: flannelScriptPath, content, mode: 0o755, syntax: 'shell' }];
  }
  if (kind !== 'cilium' && kind !== 'calico') return [];
  const { path, values } = pluginCharts[kind];
  const content = printYaml([{ heading: [context.header], value: values(context) }]);
  return [{ path, content, mode: 0o644, syntax: 'yaml' }];
}

/**
 * The command that prints the plugin's manifest. It runs on the operator's machine, so the hosts need
 * not reach the Internet. Undefined if a person installs the plugin.
 */
export function cniManifestCommand(cluster: Cluster): string | undefined {
  const plugin = networkPluginOf(cluster);
  if (plugin.kind === 'flannel') return `sh ${flannelScriptPath}`;
  if (plugin.kind !== 'manifest') return undefined;
  const { source } = plugin;
  return /^https?:\/\//i.test(source) ? command('curl', '-fsSL', source) : `cat <${sh(source)}`;
}
