import { registryForAllImages } from '../../design/site/images.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { addOnImages } from '../../design/site/downloads.ts';
import { mirrorPage } from '../downloads/mirror-page.ts';
import type { ExportContext } from '../exporter.ts';
import { onHost } from '../shell/remote.ts';
import { stepCommands, byHand, type StepItem } from '../shell/step.ts';
import { kubernetesRelease } from '../../design/site/kubernetes-release.ts';

/**
 * Returns the step that copies the images to the design's registry, with a check that they are
 * there. It is manual, because the operator's computer may have no Internet access.
 */
export function copyImagesItems({ index, site }: ExportContext): StepItem[] {
  const { topology } = index;
  const registry = registryForAllImages(topology.cluster);
  const [first] = site.controlPlanes;
  if (registry === undefined || first === undefined) return [];
  const [server, ...folders] = registry.split('/');
  const { tag } = kubernetesRelease(topology.cluster);
  const manifests = [`kube-apiserver:${tag}`, ...addOnImages(topology)].map((image) =>
    image.replace(/^.*\//, '').replace(':', '/manifests/'),
  );
  const url = `https://${[server, 'v2', ...folders].join('/')}/$image`;
  const status = `curl -sI -m 15 -o /dev/null -w "%{http_code}" -H "Accept: ${manifestTypes.join(', ')}" "${url}"`;
  return [
    byHand(
      {
        en: 'Copy the images to {registry}, unless they are already there. See {page} for the list of images and the command.',
      },
      { registry: inlineCode(registry), page: inlineCode(mirrorPage) },
      // Only a 404 fails the check. A registry that requires a token does not reveal its images, so
      // kubeadm reports a missing one later.
      stepCommands(
        onHost(
          first,
          `for image in ${manifests.join(' ')}; do [ "$(${status})" != 404 ] || { echo "${url} is missing"; exit 1; }; done`,
        ),
      ),
    ),
  ];
}

/**
 * The media types for the `Accept` header. A registry answers 404 for an image whose type is not
 * listed.
 */
const manifestTypes = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
];
