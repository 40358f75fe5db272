import { planBalancerSoftware } from '../../design/commands/layers/balancer-software.ts';
import { planEtcdPlacement } from '../../design/commands/layers/etcd-placement.ts';
import type { Command } from '../../design/commands/command.ts';
import { properties } from '../../design/model/properties/registry.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { EtcdTopology } from '../../design/graph/witness.ts';
import type { LoadBalancer } from '../../design/model/topology.ts';
import type { PropertyChooser } from './choosers.ts';

/**
 * The ordinary switch of a property to `option`, which knows no undo history.
 * @param selected the ids of the etcd clusters that `placement` switches
 */
export function propertySwitchCommands(
  index: TopologyIndex,
  chooser: PropertyChooser,
  option: string,
  selected: readonly string[],
): Command[] {
  if (chooser === 'software')
    return [planBalancerSoftware(index, option as LoadBalancer['software'])];
  if (chooser === 'placement')
    return selected
      .flatMap((id) => index.clusters.get(id) ?? [])
      .map((each) => planEtcdPlacement(index, each, option as EtcdTopology));
  const value = option === properties.cluster.usual[chooser] ? undefined : option;
  return [{ type: 'update-settings', part: 'cluster', patch: { [chooser]: value } }];
}
