/** The needs of the hosts in words, from the selections of `checks/hosts.sh` and install.sh. */
import { kubeadmLeast } from '../../design/graph/hardware.ts';
import { installerOf } from '../../design/model/control-plane/installer.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import type { Site, SiteHost } from '../../design/site/site.ts';
import { inlineCode, type Inline } from '../../report/blocks/inline.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { hostFilesByPath } from '../files.ts';
import { modulesPackage, nodeModules, type NeedsOfHost } from '../checks/host-requirements.ts';
import type { ProgramName } from '../install-script/packages.ts';
import { installedRolesOf, requiredPrograms } from '../install-script/roles.ts';
import { nodeProxyHosts } from '../load-balancer/node-proxy.ts';
import { needsOfHost } from '../checks/select-host-requirements.ts';

const texts = localizedTexts({
  needs: '**On {hosts},** check that you have {needs}.',
  programs: '**On a minimal install,** add any of these tools that are missing: {programs}.',
  everyHost: 'every host',
  masters: 'masters',
  workers: 'workers',
  members: 'etcd members',
  balancers: 'load balancers',
  address: 'the IP address from the design',
  clock: 'a synchronised clock',
  cpus: 'at least {count} CPUs',
  memory: 'at least {size} MiB of memory',
  cgroups: 'cgroup v2',
  modules: 'the kernel modules {modules} (on RHEL 10 and its derivatives, run {command})',
  ports: 'no other service on the required ports',
  disk: 'an etcd disk with an average write latency below 10 ms',
});

/** The words for each need. A need has none if “Config files” does not have it, or names it elsewhere. */
const wordsOfNeeds: Readonly<Record<keyof NeedsOfHost, Inline | undefined>> = {
  // It has its own sentence, because the copy checks it with every installer.
  name: undefined,
  // The step that starts the VIP checks its interface.
  interface: undefined,
  // The table of packages has curl.
  curl: undefined,
  address: texts.address,
  clock: texts.clock,
  ports: texts.ports,
  cpus: message(texts.cpus, { count: kubeadmLeast.cpus }),
  memory: message(texts.memory, { size: kubeadmLeast.memoryMiB }),
  disk: texts.disk,
  cgroups: texts.cgroups,
  modules: message(texts.modules, {
    modules: joinWithAnd(nodeModules.map(inlineCode)),
    command: inlineCode(`dnf install ${modulesPackage}`),
  }),
};

const programsInPackageTable: ReadonlySet<ProgramName> = new Set([
  'haproxy',
  'nginx',
  'keepalived',
  'nft',
  'curl',
]);

/** Returns a sentence for each group of hosts that share needs, and one for the basic programs. */
export function describeHostNeeds(
  context: ExportContext,
  written: readonly BundleFile[],
): Message[] {
  const { site, index } = context;
  // The nodes of Talos bring their own system.
  const hosts = installerOf(index.topology.cluster).isSealed ? site.loadBalancers : site.hosts;
  const proxied = new Set(nodeProxyHosts(context));
  const needsByHost = new Map(hosts.map((at) => [at, needsOfHost(context, at, proxied.has(at))]));
  const needs = Object.entries(wordsOfNeeds).flatMap(([need, words]) => {
    const on = hosts.filter((at) => needsByHost.get(at)?.[need as keyof NeedsOfHost]);
    return words === undefined || on.length === 0 ? [] : { words, on };
  });
  const groups = groupBy(needs, ({ on }) => on.map(({ host }) => host.id).join(' '));
  const programs = hosts
    .flatMap((at) => requiredPrograms(installedRolesOf(context, at, hostFilesByPath(at, written))))
    .filter((name) => !programsInPackageTable.has(name));
  return [
    ...Array.from(groups.values(), (group) =>
      message(texts.needs, {
        hosts: nameHostGroup(site, new Set(group[0]?.on)),
        needs: joinWithAnd(group.map(({ words }) => words)),
      }),
    ),
    // `copy.sh` unpacks the files with tar.
    message(texts.programs, {
      programs: joinWithAnd([...new Set(['tar', ...programs])].map(inlineCode)),
    }),
  ];
}

/** Names the roles whose hosts are all in `group`, and then its other hosts. */
function nameHostGroup(site: Site, group: ReadonlySet<SiteHost>): Inline {
  if (group.size === site.hosts.length) return texts.everyHost;
  const roles = [
    [texts.masters, site.controlPlanes],
    [texts.workers, site.workers],
    [texts.members, site.hosts.filter(({ etcd }) => etcd !== undefined)],
    [texts.balancers, site.loadBalancers],
  ] as const;
  const others = new Set(group);
  const names: Inline[] = [];
  for (const [name, hosts] of roles) {
    if (!hosts.every((at) => group.has(at)) || !hosts.some((at) => others.has(at))) continue;
    names.push(name);
    for (const at of hosts) others.delete(at);
  }
  return joinWithAnd([...names, ...Array.from(others, ({ name }) => inlineCode(name))]);
}
