import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { InventoryId } from '../../design/model/control-plane/installer.ts';
import { hostFiles } from './host-files.ts';
import { uniqueNames } from '../../format/slug.ts';
import { message, renderMessage, type Message } from '../../design/model/message.ts';
import {
  installerVersionGap,
  type ReleasedInstaller,
} from '../../design/model/releases/installers.ts';
import type { Cluster, EtcdCluster } from '../../design/model/topology.ts';
import type { ExportContext, ExportResult, Note } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { ignoredDesignParts } from '../../design/site/ignored-settings.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { describeNode } from '../../design/site/node-description.ts';
import { ignoredSettingNotes } from '../draft/ignored-settings.ts';

/** A host that an installer sets up. */
export interface ToolNode {
  readonly at: SiteHost;
  /**
   * The host name in the inventory. It gets the prefix `host-` if Ansible reserves it, such as
   * `all`.
   */
  readonly name: string;
  readonly address: string;
  /** Labels `topology.kubernetes.io/…` for the host's zone and region. Can be empty. */
  readonly labels: Readonly<Record<string, string>>;
}

export interface ToolMember {
  readonly node: ToolNode;
  readonly name: string;
}

/** The hosts of the one cluster that kubespray, kubekey and kubeasz install, in document order. */
export interface NodeGroups {
  /** Every host in the other lists, without duplicates. */
  readonly nodes: readonly ToolNode[];
  readonly controlPlanes: readonly ToolNode[];
  /** All workers, including masters that are also workers. */
  readonly workers: readonly ToolNode[];
  /** Voters of the etcd that the masters use. */
  readonly etcd: readonly ToolMember[];
  readonly placement: EtcdCluster['placement'];
  /** The etcd cluster that the masters use, if they have one. */
  readonly cluster: EtcdCluster | undefined;
}

/** Reserved names of Ansible and kubespray, which a host must not have. */
const reserved = new Set(['all', 'ungrouped', 'localhost', 'etcd', 'bastion', 'harbor', 'chrony']);

/**
 * Returns the host groups. Undefined without a master that has an address, because then there is
 * nothing to install.
 */
export const inventoryHostGroups = memoizeWeak((context: ExportContext): NodeGroups | undefined => {
  const { site } = context;
  const names = uniqueNames(
    site.hosts.map(({ name }) => name),
    (name) => (reserved.has(name) ? `host-${name}` : name),
  );
  const nodeByHost = new Map(
    site.hosts.flatMap((at, i): [SiteHost, ToolNode][] =>
      at.address === undefined
        ? []
        : [
            [
              at,
              {
                at,
                name: names[i] ?? at.name,
                address: at.address,
                labels: describeNode(context.index, at).labels,
              },
            ],
          ],
    ),
  );
  const nodesOf = (hosts: readonly SiteHost[]): ToolNode[] =>
    hosts.flatMap((at) => nodeByHost.get(at) ?? []);
  const controlPlanes = nodesOf(site.controlPlanes);
  if (controlPlanes.length === 0) return undefined;
  const workers = nodesOf(site.hosts.filter(({ worker }) => worker !== undefined));
  const { placement, cluster } = clusterEtcd(context);
  const etcd =
    cluster === undefined
      ? controlPlanes.map((node) => ({ node, name: node.name }))
      : votersOf(context, cluster, nodeByHost);
  const used = new Set([...controlPlanes, ...workers, ...etcd.map(({ node }) => node)]);
  const nodes = nodesOf(site.hosts).filter((node) => used.has(node));
  return { nodes, controlPlanes, workers, etcd, placement, cluster };
});

function votersOf(
  { index, site }: ExportContext,
  cluster: EtcdCluster,
  nodeByHost: ReadonlyMap<SiteHost, ToolNode>,
): ToolMember[] {
  return index.etcdMembers.flatMap((member): ToolMember[] => {
    const at = site.hostById.get(member.host);
    const node = at && nodeByHost.get(at);
    if (index.clusterOfMember.get(member.id) !== cluster || index.learners.has(member.id))
      return [];
    if (node === undefined || at?.etcd !== member) return [];
    return [{ node, name: site.memberNames.get(member.id) ?? node.name }];
  });
}

/** Notes on the missing inventory file of a tool, because no master has an address. */
export function missingInventoryResult({ site }: ExportContext, path: string): ExportResult {
  const notes = site.controlPlanes.map(({ host }): Note => ({
    ...message(texts.address, { host: host.name }),
    host: host.id,
    path,
    absent: true,
  }));
  return { files: [], notes };
}

const texts = {
  address: {
    en: 'Host “{host}” is missing from kubespray, kubekey and kubeasz, because it has no valid IP address. Enter its first address.',
  },
  learner: {
    en: 'Learner “{member}” is omitted, because an inventory cannot describe learners. Add it once the cluster is running.',
  },
  otherCluster: {
    en: 'etcd cluster “{cluster}” is omitted, because an inventory can contain only one etcd cluster: the one that the first master uses.',
  },
  options: {
    en: 'etcd flags and per-node versions are not included. Set them in the installer’s own settings.',
  },
  release: {
    en: '{tool} {release} can install Kubernetes {known}, but not {version}. Use another version of {tool}, or change the Kubernetes version.',
  },
} as const;

/**
 * Returns a note if the newest release of `tool` does not support the design's Kubernetes version.
 */
function unsupportedVersionNote(
  tool: ReleasedInstaller,
  { kubernetesVersion }: Cluster,
): Message | undefined {
  const gap = installerVersionGap(tool, kubernetesVersion);
  return gap && message(texts.release, { tool, version: kubernetesVersion, ...gap });
}

/** The first lines of an inventory: where its steps are, and whether `tool` lacks the version. */
export function inventoryHeading(tool: InventoryId, { index }: ExportContext): string[] {
  const { cluster } = index.topology;
  const said = unsupportedVersionNote(tool, cluster);
  return [
    'README.md has the steps that install this inventory.',
    ...(said === undefined ? [] : [renderMessage(said, 'en')]),
  ];
}

/** Returns a note for each node that the inventory at `path` lacks, because it has no address. */
export function missingHostNotes({ site }: ExportContext, path: string): Note[] {
  const unaddressed = site.hosts.filter(
    ({ address, controlPlane, worker, etcd }) =>
      address === undefined && (controlPlane ?? worker ?? etcd) !== undefined,
  );
  return unaddressed.map(({ host }) => ({
    ...message(texts.address, { host: host.name }),
    host: host.id,
    path,
  }));
}

/** Returns the parts of the design that the files for `tool` leave out, after its `own` limits. */
export function inventoryLimits(
  tool: InventoryId,
  context: ExportContext,
  groups: NodeGroups,
  own: readonly Message[] = [],
): Note[] {
  const { index } = context;
  const { cluster } = index.topology;
  const ignored = ignoredDesignParts(tool, index);
  const limits = [
    ...own,
    unsupportedVersionNote(tool, cluster),
    ...ignoredSettingNotes(tool, context),
    ...index.etcdMembers
      .filter(
        ({ id }) =>
          index.learners.has(id) && index.clusterOfMember.get(id)?.id === groups.cluster?.id,
      )
      .map(({ name }) => message(texts.learner, { member: name })),
    ...index.topology.etcdClusters
      .filter(({ id }) => groups.cluster !== undefined && id !== groups.cluster.id)
      .map(({ name }) => message(texts.otherCluster, { cluster: name })),
    ...(ignored.includes('etcdFlags') || ignored.includes('nodeVersions')
      ? [message(texts.options)]
      : []),
  ];
  return limits.flatMap((said) => (said ? { ...said, path: hostFiles[tool] } : []));
}
