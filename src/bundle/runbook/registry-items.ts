import { endpointImages, fullRegistry } from '../../design/site/images.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { ExportContext } from '../exporter.ts';
import { kubernetesRelease } from '../kubernetes/versions.ts';
import { copyImages } from '../shell/copy-images.ts';
import { commands, say, type StepItem } from '../shell/step.ts';
import { installsFlannel, networkImages } from './network-step.ts';

/** How the images get into the registry of the design. */
export function registryItems({ index, site }: ExportContext): StepItem[] {
  const { cluster, endpoints } = index.topology;
  const registry = fullRegistry(cluster);
  if (registry === undefined || site.controlPlanes.length === 0) return [];
  const { tag } = kubernetesRelease(cluster);
  return [
    say(
      {
        en: 'Copy the images to {registry}, unless it has them already. This needs Internet access, kubeadm {version} and `skopeo`. If the registry requires it, log in first with `skopeo login`.',
      },
      { registry: inlineCode(registry), version: tag.slice(1) },
    ),
    commands(
      copyImages(registry, tag, [
        ...endpointImages(endpoints),
        ...(installsFlannel(cluster) ? [networkImages] : []),
      ]),
    ),
  ];
}
