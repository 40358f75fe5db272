import { imagePrefix } from '../../format/image-name.ts';
import { nodeProxyOf } from '../model/node-proxy.ts';
import type { Cluster, Endpoint } from '../model/topology.ts';

type Registry = Pick<Cluster, 'imageRegistry'>;

export const kubeVipImage = 'ghcr.io/kube-vip/kube-vip:v1.2.3';

/** Images of the proxy on each node, by program. */
export const nodeProxyImages = {
  haproxy: 'docker.io/library/haproxy:3.2-alpine',
  nginx: 'docker.io/library/nginx:1.28-alpine',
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

/** Public mirrors in folders of this name have only the images of Kubernetes itself. */
const kubernetesOnly = /\/google_containers$/;

/** The registry of the design. Undefined if there is none, or no valid one. */
export function imageRegistry({ imageRegistry: text = '' }: Registry): string | undefined {
  const registry = imagePrefix(text);
  return registry === usualRegistry ? undefined : registry;
}

/** The registry, if it has the images of other programs, too. */
export function fullRegistry(cluster: Registry): string | undefined {
  const registry = imageRegistry(cluster);
  return registry === undefined || kubernetesOnly.test(registry) ? undefined : registry;
}

/** The name under which the hosts get an image: in the registry of the design, or its own. */
export function imageName(cluster: Registry, image: string): string {
  const registry = fullRegistry(cluster);
  return registry === undefined ? image : `${registry}/${image.slice(image.lastIndexOf('/') + 1)}`;
}

/** A URL at which every registry answers. */
export function registryUrl(registry: string): string {
  return `https://${registry.split('/', 1)[0]}/v2/`;
}
