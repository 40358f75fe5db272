import { sameValue } from '../design/diff/same-value.ts';
import { message } from '../design/model/message.ts';
import { etcdDialect } from '../design/model/releases/etcd-flags.ts';
import type { EtcdCluster, Topology } from '../design/model/topology.ts';
import { decryptSecrets, encryptSecrets, keyChange, prepareKeys } from './steps/encrypt-secrets.ts';
import { installFiles } from './steps/install-files.ts';
import { restartEtcd } from './steps/restart-etcd.ts';
import { restartMasters } from './steps/restart-masters.ts';
import { switchEtcd } from './steps/switch-etcd.ts';
import { filesDiffer } from './difference.ts';
import type { PlanDraft } from './draft.ts';
import { mainCluster } from './same-things.ts';
import { withRunningVersions } from './versions.ts';

/**
 * Installs the final files, without references to removed hosts, and restarts programs whose
 * settings have changed.
 */
export function installFinalFiles(draft: PlanDraft): void {
  const wanted = withRunningVersions(draft.goal, draft.now);
  const before = draft.now;
  const known = draft.filesOnHosts;
  const keys = keyChange(before, wanted);
  if (keys !== undefined) decryptSecrets(draft, keys);
  if (filesDiffer(withoutWorkers(known), withoutWorkers(wanted))) {
    installFiles(
      draft,
      message({ en: 'Install the files of the target design' }),
      wanted,
      wanted,
      // If only settings of load balancers differ, only their hosts need new files. The proxy of a
      // worker is one of them.
      filesDiffer(withoutBalancing(known), withoutBalancing(wanted))
        ? undefined
        : ({ loadBalancer, worker }) => loadBalancer !== undefined || worker !== undefined,
    );
    draft.filesOnHosts = wanted;
  } else {
    draft.adoptUnplannedChanges(wanted);
  }
  const [old, now] = [mainCluster(before), mainCluster(wanted)];
  const etcdChanged = old !== undefined && now !== undefined && !sameSettings(old, now);
  const options =
    (
      [
        'featureGates',
        'apiServerOptions',
        'controllerManagerOptions',
        'schedulerOptions',
        'imageRegistry',
        'auditLog',
        'encryptSecrets',
      ] as const
    ).some((key) => !sameValue(before.cluster[key], wanted.cluster[key])) ||
    !sameValue(keptFields(before), keptFields(wanted));
  const renamed =
    etcdDialect(mainCluster(known)?.version ?? '') !== etcdDialect(now?.version ?? '');
  if ((etcdChanged || renamed) && now?.placement === 'external') restartEtcd(draft, wanted);
  if (keys !== undefined) prepareKeys(draft, keys);
  if (options || (etcdChanged && now.placement === 'stacked'))
    restartMasters(draft, before, wanted);
  if (keys !== undefined) encryptSecrets(draft, keys);
}

/** The fields of kubeadm's ClusterConfiguration that have no property of their own. */
function keptFields({ cluster }: Topology): unknown {
  return cluster.kubeadm?.['ClusterConfiguration'];
}

/** Removes workers, because no config file lists them. */
function withoutWorkers(topology: Topology): Topology {
  const components = topology.components.filter(({ kind }) => kind !== 'worker');
  const used = new Set(components.map(({ host }) => host));
  return { ...topology, components, hosts: topology.hosts.filter(({ id }) => used.has(id)) };
}

/** Removes everything that only affects the files of load balancers. */
function withoutBalancing(topology: Topology): Topology {
  const components = topology.components.filter(({ kind }) => kind !== 'load-balancer');
  const links = topology.links.filter(({ kind }) => kind !== 'forwards');
  return { ...topology, components, links };
}

function sameSettings(a: EtcdCluster, b: EtcdCluster): boolean {
  return (['heartbeatInterval', 'electionTimeout', 'quotaBackendBytes', 'options'] as const).every(
    (key) => sameValue(a[key], b[key]),
  );
}

/** Points the masters to the new members of an external etcd cluster. */
export function updateEtcdServers(draft: PlanDraft, start: Topology): void {
  const [then, now, goal] = [start, draft.now, draft.goal].map(mainCluster);
  if (then?.placement !== 'external' || now === undefined || goal === undefined) return;
  const ids = (cluster: EtcdCluster): string[] =>
    cluster.members.map(({ component }) => component).toSorted();
  if (!sameValue(ids(then), ids(goal))) switchEtcd(draft, draft.now);
}
