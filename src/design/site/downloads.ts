import { etcdAccessOf, type TopologyIndex } from '../graph/topology-index.ts';
import { groupBy } from '../model/utils/group-by.ts';
import {
  installerOf,
  isDistribution,
  type DistributionId,
} from '../model/control-plane/installer.ts';
import { localizedTexts, message, type Localized, type Message } from '../model/message.ts';
import {
  firstImageWithEtcdutl,
  kubeadmEtcdRelease,
  resolveEtcdPatchVersion,
} from '../model/releases/etcd.ts';
import { pluginChartVersions } from '../model/releases/installers.ts';
import { isOlder, releaseText } from '../model/releases/release.ts';
import type { Cluster, Topology } from '../model/topology.ts';
import { settingIgnoredBy } from './ignored-settings.ts';
import {
  endpointImages,
  flannelRelease,
  imageRegistry,
  kubeVipImage,
  listImagesCommand,
  registryForAllImages,
  registryUrl,
  usualRegistry,
} from './images.ts';
import { kubernetesRelease } from './kubernetes-release.ts';
import { chartImageRegistry, chartRepositories, networkPluginOf } from './network-plugin.ts';
import {
  configuredMirrorUrl,
  dockerRepositoryUrl,
  downloadUrlFor,
  minorPackagesUrl,
  oldestContainerd,
} from './package-source.ts';
import { anyRegistry, mirrorsOf } from './registry-mirrors.ts';
import { buildSite, type SiteHost } from './site.ts';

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
  /** For images: the URLs that a node must reach. With a mirror, the registry is not among them. */
  readonly registryUrls?: readonly string[];
  /** The cluster settings that can point this download to a mirror. */
  readonly settings: readonly (keyof Cluster)[];
  /** How the download is verified, such as by checksum or signature. */
  readonly proof: Localized;
  /** A call in `checks/downloads.sh`. Undefined if the scripts do not need this source on a host. */
  readonly check?: readonly [name: string, ...words: string[]];
}

const texts = localizedTexts({
  system: 'OS packages that are missing from a host',
  kubernetes: 'Kubernetes packages',
  containerd:
    'containerd {version} or later, unless it is already on the host or in the host’s package repositories',
  ownContainerd: 'containerd {version} or later',
  programs: '{installer} binaries',
  rpms: '{installer} packages, on RPM-based systems only',
  distributionImages: '{installer} images',
  mirroredImages: 'Images that your own pods pull through a mirror',
  kubernetesImages: 'Kubernetes images, as listed by this command',
  otherImages: 'Images for the API endpoint and the pod network',
  etcd: 'etcd binaries',
  etcdutl: 'etcdutl for restores, if the etcd image does not include it',
  manifest: 'Flannel manifest, unless you save it as `pod-network/kube-flannel.yml`',
  ownManifest: 'Pod network manifest. The nodes also pull the images that it references.',
  chart: 'Helm chart for the pod network. The nodes also pull the images that it references.',
  chartImages: 'Images referenced by the Helm chart',
  pinned: 'SHA-256 checksum in this bundle',
  signed: 'repository signature',
  digest: 'digests from the registry',
  sums: 'the release’s SHA256SUMS, from the same source',
  none: 'none',
});

/**
 * Everything that the installation of a design downloads.
 *
 * This is the only list of what comes from where, so every text about downloads prints from it.
 *
 * @param isByHand whether a person follows the README of “Config files”, so that no script of the
 * installer runs
 */
export function downloadsOf(index: TopologyIndex, isByHand = false): readonly Download[] {
  const { controlPlanes, workers } = buildSite(index);
  const { cluster } = index.topology;
  const { installer } = cluster;
  const system: Download = {
    what: texts.system,
    names: [],
    by: 'hosts',
    from: [],
    settings: [],
    proof: texts.signed,
    check: ['reach_own_sources'],
  };
  const ofNodes = isDistribution(installer)
    ? distributionDownloads(installer, index.topology)
    : [...packageDownloads(cluster), ...kubeadmImageDownloads(index.topology)];
  // Talos and k0s have no kubectl on their masters.
  const isHelmLocal = isByHand || installer === 'talos' || installer === 'k0s';
  return [
    system,
    ...(controlPlanes.length + workers.length === 0 ? [] : withUnusedMirrors(cluster, ofNodes)),
    ...(isDistribution(installer) ? [] : etcdDownloads(index, isByHand)),
    ...(controlPlanes.length === 0
      ? []
      : podNetworkDownloads(cluster, isHelmLocal ? 'operator' : 'masters')),
  ];
}

/** The values of `Download.by` that mean the host `at`, besides `hosts`. */
export function downloadRolesOf(index: TopologyIndex, at: SiteHost): Downloader[] {
  const isMember =
    at.etcd !== undefined &&
    buildSite(index).externalClusters.some(({ members }) =>
      members.some((each) => each.at.host === at.host),
    );
  const isEtcdServer = at.etcd !== undefined && installerOf(index.topology.cluster).hasEtcdServers;
  return [
    ...((at.controlPlane ?? at.worker) !== undefined || isEtcdServer ? ['nodes' as const] : []),
    ...(at.controlPlane === undefined ? [] : ['masters' as const]),
    ...(isMember ? ['etcd' as const] : []),
  ];
}

/** The packages that the masters and workers of kubeadm need. */
export function packageDownloads(cluster: Cluster): [kubernetes: Download, containerd: Download] {
  const { tag, minor } = kubernetesRelease(cluster);
  const version = tag.slice(1);
  const folder = minorPackagesUrl(configuredMirrorUrl(cluster, 'packageSource'), `1.${minor}`);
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
      check: ['reach_packages', folder],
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
      check: ['reach_containerd'],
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

const usesMirrors = ({ installer = 'kubeadm' }: Cluster): boolean =>
  !isDistribution(installer) || !settingIgnoredBy.registryMirrors.includes(installer);

function registryDownload(
  cluster: Cluster,
  registry: string,
  what: Download['what'],
  names: readonly string[] = [],
): Download {
  const mirrors = mirrorsOf(usesMirrors(cluster) ? cluster : {});
  const own = mirrors.get(registry.split('/', 1)[0] ?? '') ?? mirrors.get(anyRegistry) ?? [];
  const registryUrls = own.length === 0 ? [registryUrl(registry)] : own;
  return {
    what,
    names,
    by: 'nodes',
    from: [...own, registry],
    registryUrls,
    settings: usesMirrors(cluster) ? ['registryMirrors'] : [],
    proof: texts.digest,
    check: ['reach_registry', ...registryUrls],
  };
}

function kubeadmImageDownloads(topology: Topology): Download[] {
  const { cluster } = topology;
  const others = groupBy(
    addOnImages(topology),
    (image) => registryForAllImages(cluster) ?? image.slice(0, image.indexOf('/')),
  );
  const own = imageRegistry(cluster);
  const list = `${listImagesCommand} ${kubernetesRelease(cluster).tag}`;
  const withRegistrySetting = (each: Download): Download => ({
    ...each,
    settings: ['imageRegistry', ...each.settings],
  });
  // A public mirror of the Kubernetes images does not have the other images.
  const hasOnlyKubernetes = own !== registryForAllImages(cluster);
  return [
    withRegistrySetting(
      registryDownload(cluster, own ?? usualRegistry, texts.kubernetesImages, [
        own === undefined ? list : `${list} --image-repository ${own}`,
      ]),
    ),
    ...Array.from(others, ([registry, names]) => {
      const download = registryDownload(cluster, registry, texts.otherImages, names);
      return hasOnlyKubernetes ? download : withRegistrySetting(download);
    }),
    // Users with their own registry enter it in the chart's values.
    ...(registryForAllImages(cluster) === undefined ? chartImageDownloads(cluster) : []),
  ];
}

function chartImageDownloads(cluster: Cluster): Download[] {
  return networkPluginOf(cluster).kind in chartRepositories
    ? [registryDownload(cluster, chartImageRegistry, texts.chartImages)]
    : [];
}

/**
 * Sources: the install scripts of k3s and RKE2; Talos, “Egress Domains”; k0sproject/k0s,
 * pkg/constant. k0sctl runs on the operator's computer, and uploads k0s from there.
 */
const distributionSources: Readonly<
  Record<DistributionId, { programs: readonly string[]; registries: readonly string[] }>
> = {
  k3s: {
    programs: ['https://get.k3s.io', 'https://github.com/k3s-io/k3s/releases'],
    registries: ['docker.io'],
  },
  rke2: {
    programs: ['https://get.rke2.io', 'https://github.com/rancher/rke2/releases'],
    registries: ['docker.io'],
  },
  talos: { programs: [], registries: ['factory.talos.dev', 'gcr.io', 'ghcr.io', usualRegistry] },
  k0s: { programs: ['https://github.com/k0sproject/k0s/releases'], registries: ['quay.io'] },
};

function distributionDownloads(id: DistributionId, { cluster, endpoints }: Topology): Download[] {
  const { programs, registries } = distributionSources[id];
  const data = { installer: installerOf(cluster).name };
  const isRancher = id === 'k3s' || id === 'rke2';
  const programDownload = (text: Localized, from: readonly string[]): Download => ({
    what: message(text, data),
    names: [],
    by: isRancher ? 'nodes' : 'operator',
    from,
    settings: [],
    proof: texts.none,
  });
  return [
    ...(programs.length === 0 ? [] : [programDownload(texts.programs, programs)]),
    ...(isRancher ? [programDownload(texts.rpms, ['https://rpm.rancher.io'])] : []),
    ...registries.map((each) =>
      registryDownload(cluster, each, message(texts.distributionImages, data)),
    ),
    ...(isRancher && endpoints.some(({ kind }) => kind === 'kube-vip')
      ? [registryDownload(cluster, 'ghcr.io', texts.otherImages, [kubeVipImage])]
      : []),
    ...chartImageDownloads(cluster),
  ];
}

/** Adds the mirrors that the installation does not ask, because firewalls must allow them too. */
function withUnusedMirrors(cluster: Cluster, downloads: readonly Download[]): readonly Download[] {
  const asked = new Set(downloads.flatMap(({ from }) => from));
  const all = usesMirrors(cluster) ? [...mirrorsOf(cluster).values()].flat() : [];
  const from = [...new Set(all)].filter((url) => !asked.has(url));
  const unused: Download = {
    what: texts.mirroredImages,
    names: [],
    by: 'nodes',
    from,
    registryUrls: from,
    settings: ['registryMirrors'],
    proof: texts.digest,
  };
  return from.length === 0 ? downloads : [...downloads, unused];
}

function etcdDownloads(index: TopologyIndex, isByHand: boolean): Download[] {
  const { cluster } = index.topology;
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
    buildSite(index).externalClusters.flatMap(
      (each) => resolveEtcdPatchVersion(each.cluster.version) ?? [],
    ),
  );
  const isStacked =
    index.controlPlanes.length > 0 &&
    index.controlPlanes.every((each) => etcdAccessOf(index, each)?.placement !== 'external');
  // Only the installer's restore script needs etcdutl on the masters.
  const stacked =
    isStacked && !isByHand ? kubeadmEtcdRelease(cluster.kubernetesVersion) : undefined;
  return [
    ...Array.from(external, (version): Download => ({
      ...archiveDownload(version, texts.etcd, 'etcd'),
      check: ['reach_etcd', `${source}/v${version}/SHA256SUMS`],
    })),
    ...(stacked !== undefined && isOlder(stacked, firstImageWithEtcdutl)
      ? [archiveDownload(releaseText(stacked), texts.etcdutl, 'masters')]
      : []),
  ];
}

function podNetworkDownloads(cluster: Cluster, helmRunsOn: Downloader): Download[] {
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
        {
          ...common,
          what: texts.manifest,
          from: [flannelRelease.manifest],
          settings: [],
          proof: texts.pinned,
        },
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
          by: helmRunsOn,
          from: [chartRepositories[plugin.kind]],
          // Skips the check if images are mirrored. Such a site may have no Internet access, and
          // the design has no setting for a chart mirror.
          ...(!mirrorsImages && {
            check: ['reach', '-fL', `${chartRepositories[plugin.kind]}/index.yaml`],
          }),
        },
      ];
    default:
      return [];
  }
}
