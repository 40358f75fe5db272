import { localizedTexts, message } from '../../../design/model/message.ts';
import { withoutKubeadmFlags } from '../../../design/site/kubeadm-flags.ts';
import { toHostReference, isLoopback, readAddressPort } from '../text/address-port.ts';
import { commandWords, flagsOf, type GivenOption } from '../text/command-words.ts';
import { etcdFactFromUrls } from '../etcd/etcd-options.ts';
import type { ConfigReader, Fact } from '../facts.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { readKubernetesVersion, optionsToKeep, readPort, subnetsOf } from './kubernetes-values.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import { FileNotes } from '../text/notes.ts';
import { podContainers, type PodContainer } from './pod-containers.ts';
import { unrenderedTemplateError } from '../text/template.ts';
import { readYamlFile } from '../text/yaml-file.ts';

const texts = localizedTexts({
  nothing: 'No container in this pod runs kube-apiserver.',
});

const unit = /^ExecStart=\S*kube-apiserver\b/m;

/** The static pod of kube-apiserver, as kubeadm writes it on a master, or its systemd unit. */
export const kubeApiserverReader: ConfigReader = {
  id: 'kube-apiserver',
  name: 'kube-apiserver',
  canRead: (text) =>
    !/^[ \t]*```/m.test(text) &&
    /--etcd-servers[=\s"',]/.test(text) &&
    /\bkube-apiserver\b/.test(text) &&
    (unit.test(text) || /\bkind["']?\s*:\s*["']?Pod\b/.test(text)),
  read: (text, file) => {
    const notes = new FileNotes(file);
    if (unit.test(text)) {
      const facts = apiServerFactsOf(flagsOf(commandWords(text)), undefined, file);
      return unrenderedTemplateError(text) ?? { ok: true, facts, notes: [] };
    }
    const read = readYamlFile(text, notes);
    if (!read.ok) return read;
    const servers = podContainers(read.documents).filter(({ words }) =>
      words.some((word) => word.text.startsWith('--etcd-servers')),
    );
    return servers.length === 0
      ? { ok: false, message: message(texts.nothing) }
      : {
          ok: true,
          facts: servers.flatMap((pod) => apiServerFactsOf(flagsOf(pod.words), pod, file)),
          notes: notes.all,
        };
  },
};

/** @param pod undefined for a systemd unit, which implies a manual installation */
function apiServerFactsOf(
  options: readonly GivenOption[],
  pod: PodContainer | undefined,
  file: string,
): Fact[] {
  const findFlag = (name: string): GivenOption | undefined =>
    options.findLast((each) => each.name === name);
  const line = options[0]?.line ?? 1;
  const address = findFlag('advertise-address')?.value ?? '';
  const clue = toHostReference(address);
  const names = [...clue.names, ...(hostOfPath(file)?.names ?? [])];
  const urls = (findFlag('etcd-servers')?.value ?? '').split(',').filter(Boolean);
  const remote = urls.filter((url) => !isLoopback(readAddressPort(url).host));
  const unusual = withoutKubeadmFlags('kube-apiserver', options);
  // Keeps `advertise-address`, because `withSharedFlags` looks for masters that share one.
  const kept = optionsToKeep(
    options.filter((each) => each.name === 'advertise-address' || unusual.includes(each)),
  );
  return [
    ...(names.length + clue.addresses.length === 0
      ? []
      : [
          {
            kind: 'machine' as const,
            at: { file, line: findFlag('advertise-address')?.line ?? line },
            machine: { names, addresses: clue.addresses },
            roles: ['control-plane' as const],
            isOnlyOwn: true as const,
          },
        ]),
    {
      kind: 'cluster',
      at: { file, line },
      ofHost: hostOfPath(file) ?? toHostReference(''),
      ...(pod && { volumes: { apiServer: pod.extraVolumes } }),
      settings: omitUndefined({
        kubernetesVersion: readKubernetesVersion(/:(v?1\.[\d.]+)/.exec(pod?.image ?? '')?.[1]),
        installer: pod === undefined ? ('manual' as const) : undefined,
        serviceSubnets: subnetsOf(findFlag('service-cluster-ip-range')?.value),
        apiServerPort: readPort(findFlag('secure-port')?.value),
        apiServerOptions: kept,
      }),
    },
    {
      ...etcdFactFromUrls(remote),
      at: { file, line: findFlag('etcd-servers')?.line ?? line },
      servers: { remote: remote.length, hasLocal: remote.length < urls.length },
      // etcd is stacked if `--etcd-servers` has only loopback URLs.
      placement: remote.length === 0 ? 'stacked' : 'external',
    },
  ];
}
