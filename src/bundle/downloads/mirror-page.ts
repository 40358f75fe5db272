import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import { propertyLabels } from '../../design/model/properties/registry.ts';
import { registryForAllImages } from '../../design/site/images.ts';
import { proxyUrl } from '../../design/site/proxy.ts';
import {
  hiddenComment,
  heading,
  tableBlock,
  shellBlock,
  type BlockPart,
} from '../../report/blocks/block.ts';
import { inlineCode, type Inline } from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import type { ExportContext, Exporter } from '../exporter.ts';
import { hostChecksPath } from '../checks/host-checks.ts';
import { copyImagesCommand } from '../shell/copy-images.ts';
import { sourceFiles } from '../shell/package-source.ts';
import {
  downloadsOf,
  addOnImages,
  type Download,
  type Downloader,
} from '../../design/site/downloads.ts';
import { kubernetesRelease } from '../../design/site/kubernetes-release.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';

export const mirrorPage = 'what-to-mirror.md';

const texts = localizedTexts({
  title: 'What to mirror',
  intro:
    'The installation downloads the items below. If you cannot reach a source, set up a mirror, enter it in the design setting shown in that row, and export again.',
  check: '{check} tests whether every host can reach these sources.',
  proxy:
    'The hosts use the HTTP proxy {proxy} for all destinations except the design’s proxy exceptions. They ignore any proxy set in their own environment.',
  noProxy:
    'The design has no HTTP proxy, so the hosts connect directly. They ignore any proxy set in their own environment.',
  names: { en: 'Names', as: 'of downloads' },
  by: 'Downloaded by',
  from: { en: 'From', as: 'source of a download' },
  setting: 'Mirror setting',
  proof: 'Verified with',
  what: 'Download',
  ownSources: 'the host’s own apt or dnf sources',
  sourceFile:
    'On the nodes, define the Kubernetes package repository in {apt} or {dnf}, because upgrade plans edit that file.',
  architecture: '{arch} is `amd64` or `arm64`, depending on the host.',
  copy: 'This command copies the images to {registry}, except for those used by a Helm chart. It needs internet access, kubeadm {version} and `skopeo`. If the registry requires it, log in first with `skopeo login`.',
});

const downloaders: Readonly<Record<Downloader, Localized>> = {
  hosts: { en: 'all hosts' },
  nodes: { en: 'masters and workers' },
  etcd: { en: 'external etcd hosts' },
  masters: { en: 'masters' },
  operator: { en: 'your own machine' },
};

/** `what-to-mirror.md`: every download, for those who run the company's mirrors and firewalls. */
export const mirrorPageExporter: Exporter = {
  id: 'what-to-mirror',
  title: texts.title,
  export: (context) => {
    if (context.site.hosts.length === 0) return { files: [], notes: [] };
    const content = printMarkdown(mirrorPageBlocks(context), context.language);
    return { files: [{ path: mirrorPage, content, mode: 0o644, syntax: 'markdown' }], notes: [] };
  },
};

function mirrorPageBlocks(context: ExportContext): BlockPart {
  const { topology } = context.index;
  const downloads = downloadsOf(context.index, context.isConfigsOnly);
  const proxy = proxyUrl(topology.cluster.httpProxy ?? '');
  const isKubeadm = isPlainKubeadm(topology.cluster);
  const registry = isKubeadm ? registryForAllImages(topology.cluster) : undefined;
  const { tag } = kubernetesRelease(topology.cluster);
  // Only the installer's scripts test the sources, verify the downloads and set the proxy.
  const hasScripts = isKubeadm && context.isConfigsOnly !== true;
  return [
    hiddenComment(context.header),
    heading(1, texts.title),
    texts.intro,
    hasScripts && [
      message(texts.check, { check: inlineCode(`sh ${hostChecksPath}`) }),
      proxy === undefined ? texts.noProxy : message(texts.proxy, { proxy: inlineCode(proxy) }),
    ],
    tableBlock(
      [
        texts.what,
        texts.names,
        texts.by,
        texts.from,
        texts.setting,
        ...(hasScripts ? [texts.proof] : []),
      ],
      downloads.map((each) => [...downloadTableRow(each), ...(hasScripts ? [each.proof] : [])]),
    ),
    downloads.some(({ settings }) => settings.includes('etcdSource')) &&
      message(texts.architecture, { arch: inlineCode('ARCH') }),
    isKubeadm &&
      !hasScripts &&
      message(texts.sourceFile, {
        apt: inlineCode(sourceFiles.apt),
        dnf: inlineCode(sourceFiles.dnf),
      }),
    registry !== undefined && [
      message(texts.copy, { registry: inlineCode(registry), version: tag.slice(1) }),
      shellBlock([copyImagesCommand(registry, tag, addOnImages(topology))]),
    ],
  ];
}

function downloadTableRow({ what, names, by, from, settings }: Download): Inline[] {
  return [
    what,
    names.map(inlineCode),
    downloaders[by],
    from.length === 0 ? texts.ownSources : from.map(inlineCode),
    propertyLabels('cluster', settings),
  ];
}
