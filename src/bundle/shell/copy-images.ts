import { command } from '../../format/shell.ts';

/** A version as kubeadm takes it. Without a patch version, it takes the newest one. */
export function imageVersion(release: string): string {
  return /^\d+\.\d+\.\d+$/.test(release) ? `v${release}` : `stable-${release}`;
}

/**
 * Copies the images of a Kubernetes version, and others, to the registry. kubeadm expects them there
 * without the folders that they have in the public registries.
 * @param version with a `v`, or a placeholder
 * @param others images, or commands that list them
 */
export function copyImages(registry: string, version: string, others: readonly string[]): string {
  const list = command('kubeadm', 'config', 'images', 'list', '--kubernetes-version', version);
  const copy = `skopeo copy --all "docker://$image" "docker://${registry}/\${image##*/}"`;
  return `(for image in ${[`$(${list})`, ...others].join(' ')}; do ${copy} || exit; done)`;
}

/** Before an upgrade: the text, and the command that copies the new images. */
export const newImages = {
  text: {
    en: 'First copy the images of the new version to {registry}, with kubeadm of that version:',
  },
  command: (registry: string, version: string) => copyImages(registry, version, []),
};
