import { largePodCidr } from '../../design/commands/parts/proposed-addresses.ts';
import { manyNodes } from '../../design/model/control-plane/etcd-settings.ts';
import { adaptToInstaller } from '../../design/commands/after-edit/adapt-to-installer.ts';
import { cloudCanBlockPlugin } from '../../design/site/network-plugin.ts';
import { survivalGoalToChecks } from '../../design/model/requirements/survival-goal.ts';
import {
  buildTemplate,
  templateEtcdMember,
  hostPlan,
  templateBalancer,
  templateMaster,
  type DesignPlan,
  type HostPlan,
  type TemplatePart,
} from '../../design/model/templates/design.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withRealNetwork } from './existing-hosts.ts';
import {
  canShareNetwork,
  mayShareNetwork,
  hasRealHosts,
  defaultGoalZoneName,
  type Goal,
} from './goal.ts';
import { sum, type GoalFront, type GoalLayout } from './layout.ts';
import { roundTripBetween } from './round-trips.ts';
import { hasCloudBalancer } from './survivors.ts';

/**
 * Builds a topology from the host counts in `layout`. The user's existing hosts keep their names
 * and addresses.
 */
export function buildGoalDesign(goal: Goal, layout: GoalLayout): Topology {
  const { zones, environment, nodes, installer = 'kubeadm' } = goal;
  const letters = zones.length > 1 ? zones.map((_, at) => String.fromCharCode(97 + at)) : [];
  const drawn = buildTemplate({
    name: 'untitled',
    ...survivalGoalToChecks(goal),
    hosts: hostPlansFor(goal, layout, letters),
    etcd: { name: 'etcd-cluster', placement: sum(layout.etcd) === 0 ? 'stacked' : 'external' },
    endpoint: endpointKindFor(layout.front, goal),
    checksHealth: layout.front === 'dns-checked',
    cluster: {
      environment,
      plannedNodes: nodes,
      ...(nodes > manyNodes && { podSubnets: [largePodCidr] }),
    },
    ...(letters.length > 0 && {
      zones: letters,
      locations: {
        kind: goal.kind,
        names: zones.map(({ name }, at) => name.trim() || defaultGoalZoneName(goal.kind, at)),
        roundTrip: (one, other) => roundTripBetween(goal, one, other),
        shareSegment: canShareNetwork(goal)
          ? (goal.sharedNetwork ?? (hasRealHosts(goal) ? undefined : 'needed'))
          : undefined,
      },
      separateSubnets: !mayShareNetwork(goal),
    }),
  });
  const design = hasRealHosts(goal) ? withRealNetwork(drawn) : drawn;
  if (installer === 'kubeadm') return design;
  const cluster = { installer, ...design.cluster };
  if (cloudCanBlockPlugin(cluster)) cluster.podNetwork = 'calico';
  return adaptToInstaller(design.cluster, { ...design, cluster });
}

function endpointKindFor(front: GoalFront, goal: Goal): DesignPlan['endpoint'] & {} {
  switch (front) {
    case 'outside':
      return hasCloudBalancer(goal) ? 'cloud-lb' : 'external-lb';
    case 'on-masters':
    case 'own-hosts':
      return 'vip';
    case 'dns-checked':
      return 'dns';
    default:
      return front;
  }
}

function hostPlansFor(
  { zones }: Goal,
  { masters, etcd, balancers, front }: GoalLayout,
  letters: readonly string[],
): readonly HostPlan[] {
  const existing = zones.map(({ hosts = [] }) => [...hosts]);
  const balancer = (n: number, port?: number): TemplatePart =>
    templateBalancer(`lb-${n}`, 120 - 10 * n, port === undefined ? {} : { port });
  const planHosts = (
    counts: readonly number[],
    name: string,
    address: number,
    partsOf: (n: number) => readonly TemplatePart[],
  ): readonly HostPlan[] =>
    // Assign zones round-robin, so that consecutive hosts are in different zones.
    roundRobinZones(counts).map((at, before): HostPlan => {
      const n = before + 1;
      const host = existing[at]!.shift();
      return {
        ...hostPlan(host?.name ?? `${name}-${n}`, address + n, letters[at]),
        ...(host && { addresses: host.addresses }),
        parts: partsOf(n),
      };
    });
  return [
    ...planHosts(masters, 'master', 20, (n) => [
      // A load balancer on a master listens on 8443, because kube-apiserver uses 6443.
      ...(front === 'on-masters' ? [balancer(n, 8443)] : []),
      templateMaster(`master-${n}`),
      ...(sum(etcd) === 0 ? [templateEtcdMember(`etcd-${n}`)] : []),
    ]),
    ...planHosts(etcd, 'etcd', 30, (n) => [templateEtcdMember(`etcd-${n}`)]),
    ...planHosts(balancers, 'lb', 10, (n) => [balancer(n)]),
  ];
}

/**
 * Turns host counts per zone into a zone index per host, round-robin: [2, 2, 1] becomes [0, 1, 2,
 * 0, 1].
 */
function roundRobinZones(counts: readonly number[]): readonly number[] {
  return Array.from({ length: Math.max(...counts) }, (_, round) =>
    counts.flatMap((count, at) => (round < count ? [at] : [])),
  ).flat();
}
