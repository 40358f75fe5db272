import { assignment, comments } from '../../format/shell.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { imageRegistry } from '../../design/site/images.ts';
import { proxyFile } from '../../design/site/proxy.ts';
import { mirrorsFolder, mirrorsOf } from '../../design/site/registry-mirrors.ts';

/** A setting that install.sh checks and changes in the config of containerd. */
interface Wanted {
  /** Lines before the check. */
  readonly define?: readonly string[];
  /** A pattern of the shell that the config matches if it has the setting. */
  readonly pattern: string;
  readonly inWords: string;
  /** An expression of sed, in double quotes, that puts the setting into the default config. */
  readonly edit: string;
}

const driver: Wanted = {
  pattern: '*"SystemdCgroup = true"*',
  inWords: 'SystemdCgroup = true',
  edit: 's/SystemdCgroup = false/SystemdCgroup = true/',
};

/**
 * Every pod needs the pause image. containerd asks for another version than kubeadm lists, and the
 * registry need not have that one.
 */
const pauseImage = (registry: string): Wanted => ({
  define: [
    ...comments('The pause image of every pod comes from the registry of the design, too.'),
    assignment('registry', registry),
    'pause=$(kubeadm config images list --image-repository "$registry" --kubernetes-version "$release" 2>/dev/null |',
    '    grep /pause:) || pause=',
  ],
  pattern: '*"$pause"*',
  inWords: 'the image $pause',
  edit: `s#[^\\"' ]*/pause:[^\\"' ]*#$pause#`,
});

/** Other plug-ins have a `config_path`, too. */
const mirrors: Wanted = {
  pattern: `*${mirrorsFolder}*`,
  inWords: `config_path = ${mirrorsFolder}`,
  edit: `/[.]registry]/,/config_path/s#config_path = .*#config_path = '${mirrorsFolder}'#`,
};

/** containerd reads the proxy when it starts. Containers keep running during a restart. */
export const restartForProxy: readonly string[] = [
  `if has_changed ${proxyFile} || has_changed /etc/systemd/system/containerd.service.d/; then`,
  '    run systemctl try-restart containerd',
  'fi',
];

/**
 * The kubelet uses the cgroup driver `systemd`, and pods restart again and again if containerd uses
 * another one. Some packages also turn off the plug-in that the kubelet needs.
 */
export function configureContainerd(
  cluster: Pick<Cluster, 'imageRegistry' | 'registryMirrors'>,
): string[] {
  const registry = imageRegistry(cluster);
  const wanted = [
    driver,
    ...(registry === undefined ? [] : [pauseImage(registry)]),
    ...(mirrorsOf(cluster).size === 0 ? [] : [mirrors]),
  ];
  const inWords = wanted.map((each) => each.inWords).join(' and ');
  const edits = wanted.map(({ edit }) => `-e "${edit}"`).join(' ');
  return [
    ...comments('containerd must manage cgroups with systemd, as the kubelet does.'),
    ...wanted.flatMap(({ define = [] }) => define),
    'has_settings() {',
    ...(registry === undefined
      ? []
      : [
          '    # Without kubeadm, this script must run again anyway.',
          '    [ -n "$pause" ] || return 0',
        ]),
    '    found=$(containerd config dump 2>/dev/null)',
    ...wanted.map(({ pattern }) => `    case $found in ${pattern}) ;; *) return 1 ;; esac`),
    '}',
    'if ! command -v containerd >/dev/null || has_settings; then',
    '    :',
    'elif [ -e /etc/kubernetes/kubelet.conf ]; then',
    `    say "note: this node runs already, but containerd does not use ${inWords}"`,
    'elif [ "$dry_run" = yes ]; then',
    '    say "would replace the config of containerd"',
    'else',
    '    mkdir -p /etc/containerd',
    '    if [ -e /etc/containerd/config.toml ]; then',
    '        cp -p /etc/containerd/config.toml "/etc/containerd/config.toml.bak-$stamp"',
    '        say "replaced the config of containerd: add your own settings again"',
    '    fi',
    `    containerd config default | sed ${edits} >/etc/containerd/config.toml`,
    '    systemctl restart containerd',
    'fi',
    ...comments('Without this file, crictl tries several addresses and prints warnings.'),
    'if [ "$dry_run" = no ] && [ ! -e /etc/crictl.yaml ]; then',
    '    for kind in runtime image; do',
    '        echo "$kind-endpoint: unix:///run/containerd/containerd.sock"',
    '    done >/etc/crictl.yaml',
    'fi',
  ];
}
