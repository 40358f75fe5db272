import type { SiteHost } from '../../design/site/site-host.ts';
import {
  waitForLocalApi,
  onAll,
  retryCommand,
  curlCheck,
  kubectl,
  onHost,
} from '../shell/remote.ts';

const manifests = '/etc/kubernetes/manifests';

/** Where the manifest of a stopped kube-apiserver is. */
export const stoppedManifests = '/etc/kubernetes/stopped';

/** Starts the programs of a master that were stopped. */
export const startMaster = `mv ${stoppedManifests}/*.yaml ${manifests}/`;

/**
 * Returns a command that stops kube-apiserver on a master, if it runs. It also stops kube-vip, so
 * that the VIP is released cleanly and kube-vip reads the current `admin.conf` at its next start.
 */
export function stopApiServer(master: SiteHost | undefined): string {
  const pods = master?.mayRunKubeVip === true ? ['kube-vip', 'kube-apiserver'] : ['kube-apiserver'];
  const moves = pods.map(
    (pod) =>
      `{ [ ! -e ${manifests}/${pod}.yaml ] || mv ${manifests}/${pod}.yaml ${stoppedManifests}/; }`,
  );
  return [`mkdir -p ${stoppedManifests}`, ...moves].join(' && ');
}

/** Waits up to two minutes until the stopped kube-apiserver of a master has ended. */
export const apiServerHasEnded =
  '(n=0; until running=$(crictl ps --quiet --name "^kube-apiserver$") && [ -z "$running" ]; ' +
  'do n=$((n + 1)); [ "$n" -lt 120 ] || exit 1; sleep 1; done)';

/**
 * Restarts kube-apiserver on a master, and waits until it is ready. It finishes its requests first,
 * and starts again even if something in between fails.
 * @param whileStopped a command for the time in between
 */
export function restartApiServer(
  master: SiteHost | undefined,
  port: number,
  whileStopped?: string,
): string {
  const stop = [stopApiServer(master), apiServerHasEnded, whileStopped ?? []].flat().join(' && ');
  return `if ${stop}; then ${startMaster} && ${waitForLocalApi(port)}; else ${startMaster}; false; fi`;
}

/** {@link restartApiServer} on several lines, for a reader who types it on the master. */
export function restartApiServerLines(master: SiteHost, port: number): string[] {
  return [
    'if',
    `  ${stopApiServer(master).replaceAll(' && ', ' &&\n  ').replaceAll(' || ', ' ||\n    ')} &&`,
    `  ${apiServerHasEnded.replace('; do ', '; do\n    ').replace('; done', '\n  done')}`,
    'then',
    `  ${startMaster} &&`,
    `  ${waitForLocalApi(port)}`,
    'else',
    `  ${startMaster}`,
    '  false',
    'fi',
  ];
}

/** Restarts one kube-apiserver after the other, like {@link restartApiServer}. */
export function restartApiServers(
  masters: readonly SiteHost[],
  port: number,
  whileStopped?: string,
): string {
  return onAll(masters, restartApiServer(masters[0], port, whileStopped));
}

/**
 * Restarts etcd, kube-controller-manager and kube-scheduler: it stops their containers, and the
 * kubelet starts them again. Run it while kube-apiserver is stopped, which would fail requests
 * without its etcd member.
 */
export const restartOtherPrograms =
  'crictl ps --quiet --name "^(etcd|kube-controller-manager|kube-scheduler)$" | xargs -r -n 1 crictl stop --timeout 30';

/** Fails unless the API server of every master is ready. */
export function allApiServersReady(masters: readonly SiteHost[], port: number): string {
  return retryCommand(onAll(masters, curlCheck(`https://localhost:${port}/readyz`)));
}

/**
 * Waits until the API responds through its endpoint, which `admin.conf` names. Every procedure that
 * restarts or resets a master ends with this, because ready masters do not prove that one has the VIP.
 */
export function waitForApiEndpoint(master: SiteHost): string {
  return retryCommand(onHost(master, `${kubectl} get --request-timeout=10s --raw /readyz && echo`));
}
