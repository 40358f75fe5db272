import { sameValue } from '../../design/model/utils/same-value.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { withoutFaults, ownBindReason } from '../../design/model/provenance/faults.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import { message, localizedTexts } from '../../design/model/message.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { etcdTimersOf } from '../../design/model/default-timers.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { BlockPart } from '../../report/blocks/block.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';
import type { ExportContext } from '../exporter.ts';
import { judge } from '../../verdict/judge/judge.ts';

/**
 * Returns the design as it runs once the bundle is installed: faults of imported configs are gone,
 * load balancers use TCP mode, API servers bind all addresses, and etcd timers are valid.
 * The diagrams and drills of `docs/` describe this design.
 */
export const installedDesign = memoizeWeak((index: TopologyIndex): TopologyIndex => {
  const topology = withoutFaults(index.topology);
  const { cluster, checks } = topology;
  const waivers = checks.waivers.filter(
    ({ reason }) => reason !== ownBindReason || !isPlainKubeadm(cluster),
  );
  const installed: Topology = {
    ...topology,
    checks: { ...checks, waivers },
    components: topology.components.map((each) =>
      each.kind === 'load-balancer' && each.mode === 'http' ? { ...each, mode: undefined } : each,
    ),
    etcdClusters: topology.etcdClusters.map((each) => ({ ...each, ...etcdTimersOf(each) })),
  };
  // Reuses `index` if nothing changed, because its cached verdict is slow to compute for many
  // hosts.
  return sameValue(installed, index.topology) ? index : indexTopology(installed);
});

const texts = localizedTexts({
  design: 'The design in `topology.json`: {verdict}',
  installed: 'With these files installed and every host running: {verdict}',
});

/**
 * Returns the README's verdict. If that of the installed cluster differs, it comes second, because
 * new files correct a config but do not repair a dead host.
 */
export function readmeVerdictBlocks({ index, source }: ExportContext): BlockPart {
  const design = index.topology === source ? index : indexTopology(source);
  const own = fullVerdictText(judge(design));
  const verdict = fullVerdictText(judge(installedDesign(design)));
  if (sameValue(verdict, own)) return verdict;
  return [message(texts.design, { verdict: own }), message(texts.installed, { verdict })];
}
