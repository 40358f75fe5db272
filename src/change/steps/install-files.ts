import { commands, say } from '../../bundle/shell/step.ts';
import { command } from '../../format/shell.ts';
import { hostnameSlug } from '../../format/slug.ts';
import { sameValue } from '../../design/diff/same-value.ts';
import {
  controlPlaneBackendsOf,
  hostOf,
  indexTopology,
} from '../../design/graph/topology-index.ts';
import type { Message } from '../../design/model/message.ts';
import { nodeProxyOf } from '../../design/model/node-proxy.ts';
import type { Topology } from '../../design/model/topology.ts';
import { usesProxy } from '../../design/site/proxy.ts';
import { mirrorsFile, mirrorsFolder, mirrorsOf } from '../../design/site/registry-mirrors.ts';
import {
  fetchFrom,
  kubeadmFolder,
  kubectl,
  onAll,
  onHost,
  sendTo,
} from '../../bundle/shell/remote.ts';
import { buildSite, type Site, type SiteHost } from '../../design/site/site.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../draft.ts';
import { networkFilesDiffer } from '../difference.ts';
import { etcdTalk } from '../etcd-session.ts';
import { mainCluster } from '../same-things.ts';

/**
 * Installs the files of a design on the existing hosts. Firewalls, load balancers and the kubeadm
 * configuration list every host, so new hosts must be in these files before they join.
 * @param files the design whose files are installed. It can have more hosts than there are now
 * @param after the running design after the step
 * @param isMeant selects the hosts. By default all hosts that need the files
 */
export function installFiles(
  draft: PlanDraft,
  title: Message,
  files: Topology,
  after: Topology,
  isMeant?: (at: SiteHost) => boolean,
): void {
  const proxies = proxiesChange(draft.filesOnHosts, files);
  const downloads = downloadsChange(draft.filesOnHosts, files);
  const mirrors = mirrorItems(draft.filesOnHosts, files);
  if (isMeant === undefined) draft.filesOnHosts = files;
  const folder = draft.folderOf(files);
  const site = buildSite(indexTopology(files));
  const names = namesChange(draft, site) || downloads;
  // The firewalls of these members were opened by hand for members on masters, and no file contains
  // that.
  const mixed = draft.index.etcdMembers.some(({ id }) => draft.pods.has(id));
  const hosts = site.hosts.filter(
    (at) =>
      draft.index.hosts.has(at.host.id) &&
      !draft.isDead(at.host.id) &&
      isMeant?.(at) !== false &&
      (at.loadBalancer !== undefined ||
        at.controlPlane !== undefined ||
        (isExternalMember(site, at) && !mixed) ||
        ((names || proxies) && at.worker !== undefined)),
  );
  const [first] = site.controlPlanes;
  const before = `/root/kubeadm-config.before-${folder.slice(0, -1)}`;
  const recorded = hosts.some(({ host }) => host.id === first?.host.id);
  if (hosts.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const balancers = hosts.filter(({ loadBalancer }) => loadBalancer !== undefined);
  draft.add({
    kind: 'install-files',
    title,
    hosts: hosts.map(({ host }) => host.id),
    after,
    run: [
      say({
        en: 'Install one host at a time. Files that are already correct are not changed. Connections through load balancers stay open.',
      }),
      ...certificates(draft, site, folder),
      commands(...hosts.map((at) => installLine(at, folder))),
      ...mirrors(hosts.filter((at) => (at.controlPlane ?? at.worker) !== undefined)),
      ...(recorded && first !== undefined
        ? [
            say(
              {
                en: 'Then update kubeadm’s configuration, for joining masters and upgrades. Flags that were set manually and are not in the design are lost. `{before}` keeps a copy.',
              },
              { before },
            ),
            commands(
              onHost(
                first,
                `${kubectl} -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration} >${before}`,
              ),
              onHost(
                first,
                `kubeadm init phase upload-config kubeadm --config ${kubeadmFolder}/init.yaml`,
              ),
            ),
          ]
        : []),
    ],
    check: [
      balancers.length === 0
        ? say({ en: 'install.sh finishes without errors on every host.' })
        : say({ en: 'Every load balancer responds, and only one host shows each VIP.' }),
      ...(balancers.length === 0
        ? []
        : [
            commands(
              ...balancers.map((at) =>
                onHost(at, 'curl -fsS http://127.0.0.1:8404/alive && ip -br address'),
              ),
            ),
          ]),
    ],
    undo: [
      say({
        en: 'install.sh saves each replaced file next to the new one as `NAME.bak-TIME`. Put those back and reload the program.',
      }),
    ],
  });
}

export function installLine(at: SiteHost, folder: string): string {
  return `${sendTo(at, `${folder}${at.folder}`)} && ${onHost(at, `./${at.name}/install.sh`)}`;
}

/** Whether the proxies on the nodes get other settings or masters. */
function proxiesChange(known: Topology, files: Topology): boolean {
  const [old, wanted] = [known, files].map((topology) => {
    const proxy = nodeProxyOf(topology.endpoints);
    const index = indexTopology(topology);
    const hosts = controlPlaneBackendsOf(index, proxy?.id ?? '').map(
      ({ component }) => hostOf(index, component)?.addresses,
    );
    return proxy && { ...proxy, name: '', hosts, port: topology.cluster.apiServerPort };
  });
  return wanted !== undefined && !sameValue(old, wanted);
}

function isExternalMember({ externalClusters }: Site, at: SiteHost): boolean {
  return externalClusters.some(({ members }) => members.some((member) => member.at === at));
}

/** Whether the containerd of every node needs another proxy, registry or mirror. */
function downloadsChange(known: Topology, files: Topology): boolean {
  return (
    (['httpProxy', 'noProxy', 'imageRegistry', 'registryMirrors'] as const).some(
      (key) => !sameValue(known.cluster[key], files.cluster[key]),
    ) ||
    (usesProxy(files.cluster) && networkFilesDiffer(known, files))
  );
}

/** What install.sh does not do on a running node: remove files, and change containerd's config. */
function mirrorItems(known: Topology, files: Topology): (nodes: readonly SiteHost[]) => PlanItem[] {
  const [old, wanted] = [mirrorsOf(known.cluster), mirrorsOf(files.cluster)];
  const gone = [...old.keys()].filter((registry) => !wanted.has(registry)).map(mirrorsFile);
  return (nodes) => [
    ...(gone.length === 0 || nodes.length === 0
      ? []
      : [commands(onAll(nodes, command('rm', '-f', ...gone)))]),
    ...(old.size > 0 || wanted.size === 0
      ? []
      : [
          say(
            {
              en: 'If install.sh reports that containerd does not use `{folder}`, set it as `config_path` of the registry in `/etc/containerd/config.toml`, and restart containerd. Containers keep running.',
            },
            { folder: mirrorsFolder },
          ),
        ]),
  ];
}

/** Whether workers have to find the API under another name or address. */
function namesChange(draft: PlanDraft, { endpoint }: Site): boolean {
  const { host, addresses } = draft.site.endpoint;
  return host !== endpoint.host || addresses.join() !== endpoint.addresses.join();
}

/**
 * Returns the steps that create certificates for hosts with external etcd. They must come from the
 * same authority as those of the existing members.
 */
export function certificates(draft: PlanDraft, site: Site, folder: string): PlanItem[] {
  const wanted = new Set(mainCluster(draft.goal)?.members.map(({ component }) => component));
  const external = site.externalClusters.find(({ members }) =>
    members.some(({ member }) => wanted.has(member.id)),
  );
  if (external === undefined) return [];
  const authority = `pki/out/${hostnameSlug(external.cluster.name, 'etcd')}`;
  const talk = etcdTalk(draft);
  const stacked = mainCluster(draft.now)?.placement === 'stacked';
  const make = commands(
    `${command('mkdir', '-p', `${folder}pki`)} && ${command('cp', '-a', 'pki/out', `${folder}pki/`)}`,
    command('sh', `${folder}pki/gen-certs.sh`),
  );
  // The first folder already has them, and later folders copy them from there.
  if (folder !== 'files-1/') return [make];
  if (!stacked || talk === undefined) {
    return [
      say(
        {
          en: 'Copy the etcd CA back from where you stored it: `{authority}` with `ca.crt` and `ca.key`. All members need certificates from the same CA.',
        },
        { authority },
      ),
      make,
    ];
  }
  return [
    say({
      en: 'The new members need certificates from the same CA as the members on the masters. Delete `pki/out` on this machine when everything is done.',
    }),
    commands(
      command('mkdir', '-p', authority),
      fetchFrom(
        talk.at,
        ['ca.crt', 'ca.key'].map((name) => `/etc/kubernetes/pki/etcd/${name}`),
        authority,
      ),
    ),
    make,
  ];
}
