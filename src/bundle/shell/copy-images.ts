import { command, type ShellWord } from '../../format/shell.ts';

/** A version as kubeadm takes it. Without a patch version, it takes the newest one. */
export function imageVersion(release: string): string {
  return /^\d+\.\d+\.\d+$/.test(release) ? `v${release}` : `stable-${release}`;
}

/** The command that prints the images of a Kubernetes version. */
export function listImages(version: ShellWord): string {
  return command('kubeadm', 'config', 'images', 'list', '--kubernetes-version', version);
}

/**
 * Copies the images of a Kubernetes version, and others, to the registry. kubeadm expects them there
 * without the folders that they have in the public registries.
 * @param version with a `v`, or a placeholder
 */
export function copyImages(
  registry: string,
  version: ShellWord,
  others: readonly string[],
): string {
  const copy = `skopeo copy --all "docker://$image" "docker://${registry}/\${image##*/}"`;
  return `(for image in ${[`$(${listImages(version)})`, ...others].join(' ')}; do ${copy} || exit; done)`;
}

/** Before an upgrade: the text, and the command that copies the new images. */
export const newImages = {
  text: {
    en: 'First copy the images of the new version to {registry}, with kubeadm of that version:',
  },
  command: (registry: string, version: ShellWord) => copyImages(registry, version, []),
};
