import { normalizeImageRegistry } from '../../format/image-name.ts';
import { nodeProxyOf } from '../model/load-balancing/node-proxy.ts';
import type { Cluster, Endpoint } from '../model/topology.ts';

type Registry = Pick<Cluster, 'imageRegistry'>;

export const kubeVipImage = 'ghcr.io/kube-vip/kube-vip:v1.2.3';

/** Images of the proxy on each node, by program. */
export const nodeProxyImages = {
  haproxy: 'docker.io/library/haproxy:3.2-alpine',
  nginx: 'docker.io/library/nginx:1.30-alpine',
} as const;

const flannelVersion = 'v0.28.11';

/**
 * The network plugin for designs that name none.
 * Source: flannel-io/flannel, Documentation/kube-flannel.yml, of v0.28.11 (2026-11-19).
 */
export const flannelRelease = {
  manifest: `https://raw.githubusercontent.com/flannel-io/flannel/${flannelVersion}/Documentation/kube-flannel.yml`,
  sha256: 'ce933683a1bcb3c128f6530ab35a4938e997dbbedb79aca962add63189330fb3',
  images: [
    `ghcr.io/flannel-io/flannel:${flannelVersion}`,
    'ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1',
  ],
} as const;

/** Images that a cluster with these endpoints needs besides those of Kubernetes. */
export function endpointImages(endpoints: readonly Endpoint[]): readonly string[] {
  const proxy = nodeProxyOf(endpoints);
  return [
    ...(endpoints.some(({ kind }) => kind === 'kube-vip') ? [kubeVipImage] : []),
    ...(proxy === undefined ? [] : [nodeProxyImages[proxy.software]]),
  ];
}

/** Where the images of Kubernetes come from if the design does not say otherwise. */
export const usualRegistry = 'registry.k8s.io';

/** Matches public `google_containers` mirrors, which have only the images of Kubernetes itself. */
const kubernetesOnly = /\/google_containers$/;

/** The registry of the design. Undefined if there is none, or no valid one. */
export function imageRegistry({ imageRegistry: text = '' }: Registry): string | undefined {
  const registry = normalizeImageRegistry(text);
  return registry === usualRegistry ? undefined : registry;
}

/** The design's image registry, unless it mirrors only the images of Kubernetes itself. */
export function registryForAllImages(cluster: Registry): string | undefined {
  const registry = imageRegistry(cluster);
  return registry === undefined || kubernetesOnly.test(registry) ? undefined : registry;
}

/**
 * Rewrites an image reference to the design's registry. Unchanged if `registryForAllImages` returns none.
 */
export function mirroredImageName(cluster: Registry, image: string): string {
  const registry = registryForAllImages(cluster);
  return registry === undefined ? image : `${registry}/${image.slice(image.lastIndexOf('/') + 1)}`;
}

/** The `/v2/` API URL of a registry, which every registry answers. */
export function registryUrl(registry: string): string {
  const [host] = registry.split('/', 1);
  return `https://${host === 'docker.io' ? 'registry-1.docker.io' : host}/v2/`;
}

/** The command that prints the images of the Kubernetes version that follows it. */
export const listImagesCommand = 'kubeadm config images list --kubernetes-version';
