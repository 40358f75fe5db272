import { groupBy } from '../../design/model/group-by.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { kubeadmEtcdRelease, firstImageWithEtcdutl } from '../../design/model/releases/etcd.ts';
import { isOlder, releaseText } from '../../design/model/releases/release.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import {
  endpointImages,
  flannelRelease,
  registryUrl,
  registryForAllImages,
  imageRegistry,
  usualRegistry,
} from '../../design/site/images.ts';
import {
  minorPackagesUrl,
  configuredMirrorUrl,
  downloadUrlFor,
} from '../../design/site/package-source.ts';
import { mirrorsOf, anyRegistry } from '../../design/site/registry-mirrors.ts';
import { command } from '../../format/shell.ts';
import { resolveEtcdPatchVersion } from '../etcd/programs.ts';
import type { ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { kubernetesRelease } from '../kubernetes/versions.ts';
import { listImagesCommand } from '../shell/copy-images.ts';
import { packageVersionOf } from '../shell/nodes.ts';
import { dockerRepositoryUrl, oldestContainerd } from './containerd-source.ts';
import { pluginChartVersions } from '../../design/model/releases/installers.ts';
import { networkPluginOf } from '../../design/site/network-plugin.ts';
import { chartImageRegistry, pluginCharts } from '../pod-network/charts.ts';

/** Who downloads. `operator` is the machine with the bundle. */
export type Downloader = 'hosts' | 'nodes' | 'etcd' | 'masters' | 'operator';

export interface Download {
  readonly what: Localized | Message;
  /** Exact names, with their versions. */
  readonly names: readonly string[];
  readonly by: Downloader;
  /**
   * The servers to download from, in the order in which they are tried. Empty for the host's own
   * apt or dnf sources.
   */
  readonly from: readonly string[];
  /** The cluster settings that can point this download to a mirror. */
  readonly settings: readonly (keyof Cluster)[];
  /** How the download is verified, such as by checksum or signature. */
  readonly proof: Localized;
  /** A line of `checks/downloads.sh`. Undefined if the scripts do not need this source on a host. */
  readonly check?: string;
}

const texts = localizedTexts({
  system: 'Packages of the distribution, if a host lacks them',
  kubernetes: 'Kubernetes packages',
  containerd: 'containerd {version} or later, if neither the host nor its own sources have it',
  ownContainerd: 'containerd {version} or later',
  kubernetesImages: 'Kubernetes images, which this command lists',
  otherImages: 'Images for the API endpoint and the pod network',
  etcd: 'etcd programs',
  etcdutl: 'etcdutl for a restore, if the image of etcd lacks it',
  manifest: 'Manifest of the pod network',
  ownManifest: 'Manifest of the pod network. The nodes also pull the images that it names.',
  chart: 'Helm chart of the pod network. The nodes also pull the images that it names.',
  chartImages: 'Images that the Helm chart names',
  pinned: 'SHA-256 checksum in this bundle',
  signed: 'signature of the source',
  digest: 'digests from the registry',
  sums: 'SHA256SUMS of the release, from the same source',
  none: 'none',
});

/** Everything that the scripts and the runbook of a design download. */
export function downloadsOf(context: ExportContext): readonly Download[] {
  const { site, index } = context;
  const { cluster } = index.topology;
  const hasNodes = site.controlPlanes.length + site.workers.length > 0;
  return [
    {
      what: texts.system,
      names: [],
      by: 'hosts',
      from: [],
      settings: [],
      proof: texts.signed,
      check: 'reach_own_sources',
    },
    ...(hasNodes ? [...packageDownloads(cluster), ...imageDownloads(context)] : []),
    ...etcdDownloads(context),
    ...(site.controlPlanes.length === 0 ? [] : podNetworkDownloads(cluster)),
  ];
}

function packageDownloads(cluster: Cluster): Download[] {
  const version = kubernetesRelease(cluster).tag.slice(1);
  const folder = minorPackagesUrl(
    configuredMirrorUrl(cluster, 'packageSource'),
    packageVersionOf(version).minor,
  );
  const docker = dockerRepositoryUrl(cluster);
  return [
    {
      what: texts.kubernetes,
      names: [
        ...['kubelet', 'kubeadm', 'kubectl'].map((name) => `${name} ${version}`),
        'cri-tools',
        'kubernetes-cni',
      ],
      by: 'nodes',
      from: [folder],
      settings: ['packageSource'],
      proof: texts.signed,
      check: command('reach_packages', folder),
    },
    {
      what: message(docker === undefined ? texts.ownContainerd : texts.containerd, {
        version: oldestContainerd(cluster),
      }),
      names: [...(docker === undefined ? ['containerd'] : []), 'containerd.io'],
      by: 'nodes',
      from: docker === undefined ? [] : [docker],
      settings: ['containerdSource'],
      proof: texts.signed,
      check: 'reach_containerd',
    },
  ];
}

/** The images that the nodes need besides those of Kubernetes, by their public names. */
export function addOnImages({ cluster, endpoints }: Topology): readonly string[] {
  return [
    ...endpointImages(endpoints),
    ...(networkPluginOf(cluster).kind === 'flannel' ? flannelRelease.images : []),
  ];
}

function imageDownloads({ index: { topology } }: ExportContext): Download[] {
  const { cluster } = topology;
  const mirrors = mirrorsOf(cluster);
  const registryDownload = (
    registry: string,
    what: Localized,
    names: readonly string[],
  ): Download => {
    const own = mirrors.get(registry.split('/', 1)[0] ?? '') ?? mirrors.get(anyRegistry) ?? [];
    // Checks only the mirrors if there are any, because the host then need not reach the registry.
    const asked = own.length === 0 ? [registryUrl(registry)] : own;
    return {
      what,
      names,
      by: 'nodes',
      from: [...own, registry],
      settings: ['imageRegistry', 'registryMirrors'],
      proof: texts.digest,
      check: command('reach_registry', ...asked),
    };
  };
  const { tag } = kubernetesRelease(cluster);
  const others = groupBy(
    addOnImages(topology),
    (image) => registryForAllImages(cluster) ?? image.slice(0, image.indexOf('/')),
  );
  // The chart's public registry is not needed if users have their own registry, which they enter in
  // the chart's values.
  const usesChartRegistry =
    networkPluginOf(cluster).kind in pluginCharts && registryForAllImages(cluster) === undefined;
  return [
    registryDownload(imageRegistry(cluster) ?? usualRegistry, texts.kubernetesImages, [
      listImagesCommand(tag),
    ]),
    ...Array.from(others, ([registry, names]) =>
      registryDownload(registry, texts.otherImages, names),
    ),
    ...(usesChartRegistry
      ? [
          {
            ...registryDownload(chartImageRegistry, texts.chartImages, []),
            settings: ['registryMirrors'] as const,
          },
        ]
      : []),
  ];
}

function etcdDownloads(context: ExportContext): Download[] {
  const { cluster } = context.index.topology;
  const source = downloadUrlFor(cluster, 'etcdSource');
  const archiveDownload = (version: string, what: Localized, by: Downloader): Download => ({
    what,
    names: [`v${version}/etcd-v${version}-linux-ARCH.tar.gz`, `v${version}/SHA256SUMS`],
    by,
    from: [source],
    settings: ['etcdSource'],
    proof: texts.sums,
  });
  const external = new Set(
    context.site.externalClusters.flatMap(
      (each) => resolveEtcdPatchVersion(each.cluster.version) ?? [],
    ),
  );
  const isStacked =
    context.site.controlPlanes.length > 0 && clusterEtcd(context).placement === 'stacked';
  const stacked = isStacked ? kubeadmEtcdRelease(cluster.kubernetesVersion) : undefined;
  return [
    ...Array.from(external, (version) => ({
      ...archiveDownload(version, texts.etcd, 'etcd'),
      check: command('reach_etcd', `${source}/v${version}/SHA256SUMS`),
    })),
    ...(stacked !== undefined && isOlder(stacked, firstImageWithEtcdutl)
      ? [archiveDownload(releaseText(stacked), texts.etcdutl, 'masters')]
      : []),
  ];
}

function podNetworkDownloads(cluster: Cluster): Download[] {
  const plugin = networkPluginOf(cluster);
  const mirrorsImages = imageRegistry(cluster) !== undefined || mirrorsOf(cluster).size > 0;
  const common = {
    names: [],
    by: 'operator',
    settings: ['podNetwork'],
    proof: texts.none,
  } as const;
  switch (plugin.kind) {
    case 'flannel':
      return [
        { ...common, what: texts.manifest, from: [flannelRelease.manifest], proof: texts.pinned },
      ];
    case 'manifest':
      return [{ ...common, what: texts.ownManifest, from: [plugin.source] }];
    case 'cilium':
    case 'calico':
      return [
        {
          ...common,
          what: texts.chart,
          names: [`${plugin.kind} ${pluginChartVersions[plugin.kind]}`],
          by: 'masters',
          from: [pluginCharts[plugin.kind].repository],
          // Skips the check if images are mirrored. Such a site may have no Internet access, and
          // the design has no setting for a chart mirror.
          ...(!mirrorsImages && {
            check: command('reach', '-fL', `${pluginCharts[plugin.kind].repository}/index.yaml`),
          }),
        },
      ];
    default:
      return [];
  }
}
