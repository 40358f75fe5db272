import { nonEtcdDatastoreMessage } from '../../design/graph/sketch.ts';
import {
  installerOf,
  isDistribution,
  type DistributionId,
} from '../../design/model/control-plane/installer.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { installerCannotRunEtcd } from '../../verdict/conditions/installer-limits.ts';
import type { ExportContext, Exporter } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import type { Distribution } from './distribution.ts';
import { k0sGuide } from './k0s-steps.ts';
import { k0sctlPath, k0sFiles } from './k0s.ts';
import type { AddressedHost, ClusterNodes } from './nodes.ts';
import { rancherGuide } from './rancher-steps.ts';
import { rancherFiles, rancherFolder, type RancherId } from './rancher.ts';
import { talosGuide } from './talos-steps.ts';
import { talosFiles, talosHostPatchPath } from './talos.ts';
import { distributionLimitNotes } from './limits.ts';

const texts = localizedTexts({
  address: 'The {installer} files need a valid IP address for “{host}”. Enter its first address.',
  noEtcd:
    'The {installer} files cannot be generated without masters and etcd. Add them to the design.',
  datastore:
    'Quorate generates {installer} files only for clusters that use etcd. Set up the datastore and the nodes yourself.',
  outside:
    'This design needs etcd to run outside {installer}, and Quorate does not generate files for that setup. Use stacked etcd on the masters, or set up etcd and the nodes yourself.',
});

const rancherDistribution = (id: RancherId): Distribution => ({
  fileOf: ({ folder }) => `${folder}${rancherFolder(id)}/config.yaml`,
  files: (nodes) => rancherFiles(id, nodes),
  guide: (nodes) => rancherGuide(id, nodes),
});

export const distributions: Readonly<Record<DistributionId, Distribution>> = {
  k3s: rancherDistribution('k3s'),
  rke2: rancherDistribution('rke2'),
  talos: { fileOf: talosHostPatchPath, files: talosFiles, guide: talosGuide },
  k0s: { fileOf: () => k0sctlPath, files: k0sFiles, guide: k0sGuide },
};

/** The input files of k3s, RKE2, Talos or k0s: for all nodes, or for none. */
export const distributionExporter: Exporter = {
  id: 'distribution',
  title: { en: 'Installer' },
  export: (context) => {
    const { installer } = context.index.topology.cluster;
    if (!isDistribution(installer)) return { files: [], notes: [] };
    const { files, fileOf } = distributions[installer];
    const nodes = clusterNodesOf(context);
    if ('founder' in nodes) {
      const path = fileOf(nodes.founder);
      const limits = distributionLimitNotes(installer, nodes).map((each) => ({ ...each, path }));
      return { files: files(nodes), notes: [], limits };
    }
    const { index, site } = context;
    const { cluster: etcd } = clusterEtcd(context);
    const members = etcd && !installerCannotRunEtcd(index, etcd) ? memberHostsOf(context) : [];
    const paths = new Set([...site.controlPlanes, ...members, ...site.workers].map(fileOf));
    return { files: [], notes: Array.from(paths, (path) => ({ ...nodes, path, absent: true })) };
  },
};

/** Whether a bundle has the input files of the installer, in the folder of any host. */
export function hasDistributionFiles(
  id: DistributionId,
  files: readonly { readonly path: string }[],
): boolean {
  const end = distributions[id].fileOf({ folder: '' });
  return files.some(({ path }) => path.endsWith(end));
}

const isAddressed = (at: SiteHost): at is AddressedHost => at.address !== undefined;

/** The hosts with a member of the etcd cluster that the masters use. */
function memberHostsOf(context: ExportContext): SiteHost[] {
  const { cluster } = clusterEtcd(context);
  return context.site.hosts.filter(
    (at) => at.etcd !== undefined && context.index.clusterOfMember.get(at.etcd.id) === cluster,
  );
}

/** Returns the nodes, or the reason why there are no files for them. */
export function clusterNodesOf(context: ExportContext): ClusterNodes | Message {
  const { index, site } = context;
  const { cluster } = index.topology;
  const { name: installer } = installerOf(cluster);
  if (nonEtcdDatastoreMessage(index)) return message(texts.datastore, { installer });
  const { cluster: etcd } = clusterEtcd(context);
  const members = memberHostsOf(context);
  const lacking = [...site.controlPlanes, ...members, ...site.workers].find(
    ({ address }) => address === undefined,
  );
  if (lacking !== undefined) return message(texts.address, { installer, host: lacking.host.name });
  const [first, ...others] = site.controlPlanes.filter(isAddressed);
  const all = [...new Set([...site.controlPlanes, ...members])].filter(isAddressed);
  const founder = all.find((at) => members.includes(at));
  if (etcd === undefined || first === undefined || founder === undefined)
    return message(texts.noEtcd, { installer });
  if (installerCannotRunEtcd(index, etcd)) return message(texts.outside, { installer });
  const servers = [...new Set([founder, ...all])];
  return {
    ...context,
    cluster,
    etcd,
    masters: [first, ...others],
    founder,
    servers,
    workers: site.workers.filter(isAddressed).filter((at) => !servers.includes(at)),
  };
}
