import { heldAddresses, untilHeldBy, balancersRespond } from '../../bundle/procedures/balancers.ts';
import { uploadSettings } from '../../bundle/procedures/upgrade.ts';
import { stepCommands, stepText } from '../../bundle/shell/step.ts';
import { command } from '../../format/shell.ts';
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
  kubectl,
  onAll,
  onHost,
  sendTo,
  installOn,
  retryCommand,
} from '../../bundle/shell/remote.ts';
import type { Site, SiteHost } from '../../design/site/site.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../draft.ts';
import { networkFilesDiffer } from '../difference.ts';
import { createCertificates } from './certificates.ts';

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
  const { hosts, run, record, check } = installationOf(draft, files, isMeant);
  if (isMeant === undefined) draft.filesOnHosts = files;
  if (hosts.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const index = indexTopology(after);
  const held = heldAddresses(index, draft.siteOf(after)).filter(({ holders }) =>
    holders.some(({ host }) => hosts.some((at) => at.host.id === host.id)),
  );
  // Without the API, kubeadm cannot store anything. Only load balancers are added at that time.
  const hasApi = draft.wouldServe(after) || draft.start.api === 'unavailable';
  draft.add({
    kind: 'install-files',
    title,
    hosts: hosts.map(({ host }) => host.id),
    after,
    run: [...run, ...(hasApi ? record : [])],
    check: [
      stepText({ en: 'Every host has its files, and exactly one host has each VIP.' }),
      ...check,
      ...(held.length > 0 && hasApi
        ? [stepCommands(...held.map((each) => untilHeldBy(1, each)))]
        : []),
    ],
    undo: [
      stepText({
        en: 'install.sh saves each replaced file next to the new one as `NAME.bak-TIME`. Put those back and reload the program.',
      }),
    ],
  });
}

interface Installation {
  readonly hosts: readonly SiteHost[];
  readonly run: readonly PlanItem[];
  /** Stores the settings in the cluster, so it needs the API. */
  readonly record: readonly PlanItem[];
  readonly check: readonly PlanItem[];
}

/** The parts of {@link installFiles}. */
export function installationOf(
  draft: PlanDraft,
  files: Topology,
  isMeant?: (at: SiteHost) => boolean,
): Installation {
  const proxies = proxiesChange(draft.filesOnHosts, files);
  const mirrors = mirrorItems(draft.filesOnHosts, files);
  const folder = draft.folderOf(files);
  const site = draft.siteOf(files);
  const names = namesChange(draft, site) || downloadsChange(draft.filesOnHosts, files);
  // The firewalls of these members were opened by hand for members on masters, and no file contains
  // that.
  const mixed = draft.index.etcdMembers.some(({ id }) => draft.pods.has(id));
  const hosts = site.hosts.filter(
    (at) =>
      draft.index.hosts.has(at.host.id) &&
      !draft.isDead(at.host.id) &&
      isMeant?.(at) !== false &&
      !startsProgram(draft, at) &&
      (at.loadBalancer !== undefined ||
        at.controlPlane !== undefined ||
        (isExternalMember(site, at) && !mixed) ||
        ((names || proxies) && at.worker !== undefined)),
  );
  const master = hosts.find(({ host }) => draft.at(host.id)?.controlPlane !== undefined);
  const balancers = hosts.filter(({ loadBalancer }) => loadBalancer !== undefined);
  return {
    hosts,
    run: [
      stepText({
        en: 'Install one host at a time. Files that are already correct are not changed. Connections through load balancers stay open.',
      }),
      ...createCertificates(draft, site, folder),
      stepCommands(...hosts.flatMap((at) => installOn(at, folder))),
      ...mirrors(hosts.filter((at) => (at.controlPlane ?? at.worker) !== undefined)),
    ],
    record: master === undefined ? [] : recordSettings(master, folder),
    check: [
      stepCommands(
        ...hosts.flatMap((at) => askInstaller(at, folder, '--check')),
        ...(balancers.length === 0 ? [] : [balancersRespond(balancers)]),
      ),
    ],
  };
}

/** Whether install.sh would start a load balancer or etcd there, which has a step of its own. */
function startsProgram({ index, pods }: PlanDraft, { loadBalancer, etcd }: SiteHost): boolean {
  return [loadBalancer, etcd].some(
    (each) => each !== undefined && !index.components.has(each.id) && !pods.has(each.id),
  );
}

/** Adds what {@link installFiles} does to the step that starts a program on an existing host. */
export function withPreparation(
  draft: PlanDraft,
  { host }: SiteHost,
  files: Topology,
  run: readonly PlanItem[],
): readonly PlanItem[] {
  const existing = draft.at(host.id);
  if (existing === undefined) return run;
  const folder = draft.folderOf(files);
  return [
    ...createCertificates(draft, draft.siteOf(files), folder),
    ...run,
    ...(existing.controlPlane && draft.wouldServe(draft.now)
      ? recordSettings(existing, folder)
      : []),
  ];
}

function recordSettings(master: SiteHost, folder: string): PlanItem[] {
  const before = `/root/kubeadm-config.before-${folder.slice(0, -1)}`;
  return [
    stepText(
      {
        en: 'Then update kubeadm’s configuration, for joining masters and upgrades. Flags that were set manually and are not in the design are lost. `{before}` keeps a copy.',
      },
      { before },
    ),
    stepCommands(
      // Not over the copy of an earlier attempt, which alone has the old settings.
      retryCommand(onHost(master, `old=$(${kubeadmSettings}) && echo "$old" >>${before}`)),
      onHost(master, uploadSettings),
    ),
  ];
}

/** Prints the settings that kubeadm keeps in the cluster. */
export const kubeadmSettings = `${kubectl} -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration}`;

/** Compares the files of a host with those in a folder, and changes none of them. */
export function askInstaller(
  at: SiteHost,
  folder: string,
  flag: '--check' | '--dry-run',
): string[] {
  return [sendTo(at, `${folder}${at.folder}`), onHost(at, `./${at.name}/install.sh ${flag}`)];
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
      : [stepCommands(onAll(nodes, command('rm', '-f', ...gone)))]),
    ...(old.size > 0 || wanted.size === 0
      ? []
      : [
          stepText(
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
