import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { minContainerdFor } from '../../design/model/releases/kubernetes.ts';
import { parseRelease } from '../../design/model/releases/release.ts';
import { runScriptOnHosts } from './remote.ts';
import type { SiteHost } from '../../design/site/site-host.ts';

/** The script of a bundle that installs containerd and the programs of Kubernetes. */
export const packagesPath = 'tools/packages.sh';

const texts = localizedTexts({
  install:
    'Install containerd {containerd} or later and version {version} of kubelet, kubeadm and kubectl. Then turn swap off. On Debian, Ubuntu, and RHEL and its derivatives, `{script}` does this in about a minute per host. On other systems, install the same packages.',
  learner:
    'kubeadm prints many warnings (“retrying of unary invoker failed”) until the new etcd member has caught up. This is normal.',
});

/**
 * How to install what masters and workers need before they join.
 * @param version of Kubernetes, without a leading `v`
 * @param folder of the bundle, ending with `/`, if the commands run elsewhere
 */
export function installNodePackages(
  version: string,
  hosts: readonly SiteHost[],
  folder = '',
): { readonly text: Message; readonly command: string } {
  const release = parseRelease(version);
  const containerd = release === undefined ? '' : minContainerdFor(release).least;
  const script = `${folder}${packagesPath}`;
  return {
    text: message(texts.install, { containerd, version, script }),
    command: runScriptOnHosts(hosts, script),
  };
}

/** Explains the harmless warnings that kubeadm prints while a master with stacked etcd joins. */
export const learnerWarnings: Message = message(texts.learner);
