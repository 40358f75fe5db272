import { blankTopology } from '../design/model/blank-topology.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { isOlder } from '../design/model/releases/release.ts';
import type { Topology } from '../design/model/topology.ts';
import { ifUnknown, isUnknown } from '../design/model/unknown.ts';
import { withExternalEtcd } from './reachable.ts';
import { mainCluster } from './same-things.ts';
import { withEtcdVersion } from './versions.ts';

const texts = localizedTexts({
  taken:
    'The plan assumes that the cluster already has these values of the target design: {values}. Correct a wrong one in the target’s settings. To change one of them, plan from a design that states its present value.',
  kubernetesVersion: 'Kubernetes version {value}',
  podSubnets: 'pod network {value}',
  serviceSubnets: 'service network {value}',
  etcd: 'external etcd {value}',
});

const settings = [
  ['kubernetes-version', 'kubernetesVersion'],
  ['pod-network', 'podSubnets'],
  ['service-network', 'serviceSubnets'],
] as const;

/**
 * Replaces the assumed versions and networks of the running design with those of the target, and
 * names them in a note. An assumed value must neither block a stated one nor reach a file.
 */
export function likelyRunning(
  from: Topology,
  to: Topology,
): { readonly design: Topology; readonly notes: readonly Message[] } {
  let design = from;
  const values: Message[] = [];
  for (const [fact, key] of settings) {
    if (!isUnknown(from, fact)) continue;
    const value = to.cluster[key];
    design = { ...design, cluster: { ...design.cluster, [key]: value } };
    if (!isUnknown(to, fact)) values.push(message(texts[key], { value }));
  }
  const [old, wanted] = [mainCluster(from), mainCluster(to)];
  if (old && old.placement === wanted?.placement && ifUnknown(from, 'etcd-version', old.id)) {
    design = withEtcdVersion(design, old.id, wanted.version);
    if (wanted.placement === 'external' && !ifUnknown(to, 'etcd-version', wanted.id))
      values.push(message(texts.etcd, { value: wanted.version }));
  }
  return { design, notes: values.length === 0 ? [] : [message(texts.taken, { values })] };
}

/**
 * Turns a design that was drawn from a list of hosts into a running design. Its defaults are no facts,
 * so it takes the installer and the place of etcd from `later`, and leaves versions and networks to
 * {@link likelyRunning}.
 * @param later a later state of the same design
 */
export function listAsRunning(listed: Topology, later: Topology): Topology {
  const isEtcdApart =
    isUnknown(listed, 'etcd-placement') && mainCluster(later)?.placement === 'external';
  // Without links, because `later` may have reused the id of a link that `listed` still has.
  const design = isEtcdApart
    ? withExternalEtcd(listed, { ...later, links: [] }, new Set())
    : listed;
  const { installer, podNetwork, dnsDomain, apiServerPort, kubernetesVersion } = later.cluster;
  // A list can have a column with the version, from which a plan can upgrade.
  const version = listed.cluster.kubernetesVersion;
  const hasVersion =
    version !== blankTopology().cluster.kubernetesVersion && !isOlder(kubernetesVersion, version);
  const unknown = [
    ...(listed.checks.unknown ?? []),
    ...settings.flatMap(([fact]) => (fact === 'kubernetes-version' && hasVersion ? [] : { fact })),
    ...design.etcdClusters.map(({ id }) => ({ fact: 'etcd-version', element: id })),
  ];
  return {
    ...design,
    cluster: { ...design.cluster, installer, podNetwork, dnsDomain, apiServerPort },
    checks: { ...design.checks, unknown },
  };
}
