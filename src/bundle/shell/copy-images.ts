import { shellWord, type ShellWord } from '../../format/shell.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { byHand, type StepText } from './step.ts';
import { listImagesCommand } from '../../design/site/images.ts';

/**
 * Formats a version for kubeadm: `1.28.2` becomes `v1.28.2`, and `1.28` becomes `stable-1.28`, the
 * newest patch release.
 */
function kubeadmVersionArgument(release: string): string {
  return /^\d+\.\d+\.\d+$/.test(release) ? `v${release}` : `stable-${release}`;
}

/**
 * Copies the images of a Kubernetes version, and others, to the registry. kubeadm expects them there
 * without the folders that they have in the public registries.
 * @param version with a `v`, or a placeholder
 */
export function copyImagesCommand(
  registry: string,
  version: ShellWord,
  others: readonly string[],
): string {
  const copy = `skopeo copy --all "docker://$image" "docker://${registry}/\${image##*/}"`;
  return `(for image in ${[`$(${listImagesCommand} ${shellWord(version)})`, ...others].join(' ')}; do ${copy} || exit; done)`;
}

/**
 * Asks a person to copy images. A script does not try it, because the machine that reaches the hosts
 * often does not reach the Internet.
 */
export function askToCopyImages(
  registry: string,
  release: string,
  others: readonly string[],
): StepText {
  // `$version` is not set on the computer that copies the images, so the command uses the version
  // of its kubeadm.
  const version = release.startsWith('$')
    ? { code: '"$(kubeadm version -o short)"' }
    : kubeadmVersionArgument(release);
  return byHand(
    {
      en: 'Copy the Kubernetes {release} images to {registry}, unless they are already there. Run this on a machine with Internet access, `skopeo` and the same version of kubeadm: {command}',
    },
    {
      release: inlineCode(release),
      registry: inlineCode(registry),
      command: inlineCode(copyImagesCommand(registry, version, others)),
    },
  );
}
