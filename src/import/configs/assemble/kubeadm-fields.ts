import { indexTopology } from '../../../design/graph/topology-index.ts';
import {
  flattenKubeadmFields,
  usualFields,
  type FieldTree,
  type KubeadmFields,
} from '../../../design/model/control-plane/kubeadm-fields.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { isRecord } from '../../../design/model/utils/is-record.ts';
import { sansFromTopology } from '../../../design/site/cert-sans.ts';
import {
  controlPlanePrograms,
  extraVolumes,
  type ExtraVolume,
} from '../../../design/site/extra-volumes.ts';
import { buildSite } from '../../../design/site/site.ts';
import { foldFlagsIntoSettings } from '../../../design/site/api-server-settings.ts';
import { parseNoProxyEntry, proxyVariables } from '../../../design/site/proxy.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { differs } from './disagreements.ts';
import type { Evidence } from './evidence.ts';
import { formatFileLine } from './known-hosts.ts';
import type { FileLine } from '../facts.ts';

const texts = localizedTexts({
  ownFolders:
    'not all etcd members use the data directory {dataDir}, so the design does not keep this setting.',
  kept: 'The design has no properties for these kubeadm settings: {fields}. They are kept and exported unchanged.',
});

const usualDataDir = usualFields.ClusterConfiguration.etcd.local.dataDir;

/**
 * Merges the kubeadm fields that are passed through unchanged, from all files. If two files differ,
 * the first one wins.
 */
export function mergeKeptKubeadmFields(evidence: Evidence): { readonly kubeadm?: KubeadmFields } {
  const first = new Map<string, (typeof evidence.clusters)[number]>();
  const kubeadm: Record<string, FieldTree> = {};
  for (const fact of evidence.clusters) {
    for (const [kind, tree] of Object.entries(fact.kubeadm ?? {})) {
      const known = first.get(kind);
      if (known === undefined) {
        first.set(kind, fact);
        kubeadm[kind] = tree;
        continue;
      }
      const others = flattenKubeadmFields({ [kind]: tree });
      for (const { name, value } of flattenKubeadmFields({ [kind]: kubeadm[kind] ?? {} })) {
        const other = others.find((line) => line.name === name)?.value;
        if (other === undefined || other === value) continue;
        const place = formatFileLine(fact.at);
        evidence.addNote(known.at, differs, { setting: name, value, other, place });
      }
    }
  }
  const configured = kubeadm['ClusterConfiguration'] ?? {};
  const running = fieldsOfManifests(evidence, configured);
  if (Object.keys(running).length > 0)
    kubeadm['ClusterConfiguration'] = { ...configured, ...running };
  return Object.keys(kubeadm).length === 0 ? {} : { kubeadm };
}

const recordOrEmpty = (value: unknown): FieldTree => (isRecord(value) ? value : {});

/**
 * Returns the sections of `configured` that change by the volumes and etcd's data folder in the
 * manifests of all masters. A manifest wins, because operators often edit only the manifests.
 */
function fieldsOfManifests(evidence: Evidence, configured: FieldTree): FieldTree {
  const fields: Record<string, FieldTree> = {};
  const noteUnshared = (at: FileLine, about: string): void => evidence.leaveOut(at, 'flag', about);
  for (const { part } of Object.values(controlPlanePrograms)) {
    const pods = evidence.clusters.flatMap(({ at, volumes }) =>
      volumes?.[part] ? { at, volumes: volumes[part] } : [],
    );
    const isOnAll = ({ hostPath, mountPath }: ExtraVolume): boolean =>
      pods.every(({ volumes }) =>
        volumes.some((each) => each.hostPath === hostPath && each.mountPath === mountPath),
      );
    for (const { at, volumes } of pods)
      for (const each of volumes) if (!isOnAll(each)) noteUnshared(at, each.hostPath);
    const shared = pods[0]?.volumes.filter(isOnAll) ?? [];
    const section = recordOrEmpty(configured[part]);
    const others = arrayOrEmpty(section['extraVolumes'])
      .map(recordOrEmpty)
      .filter(({ name, mountPath }) =>
        shared.every((each) => each.name !== name && each.mountPath !== mountPath),
      );
    if (shared.length > 0) fields[part] = { ...section, extraVolumes: [...others, ...shared] };
  }
  const members = evidence.etcd.filter(({ dataDir }) => dataDir !== undefined);
  const moved = members.find(({ dataDir }) => dataDir !== usualDataDir);
  if (moved === undefined) return fields;
  const { at, dataDir = '' } = moved;
  const etcd = recordOrEmpty(configured['etcd']);
  if (members.every((each) => each.dataDir === dataDir))
    fields['etcd'] = { ...etcd, local: { ...recordOrEmpty(etcd['local']), dataDir } };
  else if (moved.placement === 'stacked') noteUnshared(at, dataDir);
  // Services often name the folder after the member, so the import stays complete.
  else evidence.addNote(at, texts.ownFolders, { dataDir });
  return fields;
}

/**
 * Removes certSANs, volumes and NO_PROXY entries that the export derives from the design anyway. A
 * note lists the remaining kubeadm fields.
 */
export function withoutDerivedFields(topology: Topology): {
  readonly topology: Topology;
  readonly notes: readonly Message[];
} {
  const { kubeadm, noProxy, ...cluster } = topology.cluster;
  const exceptions = noProxy && withoutDefaultNoProxy(noProxy, topology);
  const left = kubeadm && withoutDerivedSansAndVolumes(kubeadm, topology);
  const all = [left, ...topology.hosts.map((host) => host.kubeadm)].flatMap(flattenKubeadmFields);
  const fields = [...new Set(all.map(({ name }) => name))];
  return {
    topology: {
      ...topology,
      cluster: {
        ...foldFlagsIntoSettings(cluster),
        ...omitUndefined({
          kubeadm: left,
          noProxy: exceptions?.length === 0 ? undefined : exceptions,
        }),
      },
    },
    notes: fields.length === 0 ? [] : [message(texts.kept, { fields })],
  };
}

/** Removes the NO_PROXY entries that the export always writes. */
function withoutDefaultNoProxy(exceptions: readonly string[], topology: Topology): string[] {
  const index = indexTopology({
    ...topology,
    cluster: { ...topology.cluster, noProxy: undefined },
  });
  const written = proxyVariables(index, buildSite(index)).flatMap(({ value }) => value.split(','));
  const usual = new Set([...written, '127.0.0.1']);
  return exceptions.filter((each) => !usual.has(parseNoProxyEntry(each) ?? each));
}

function withoutDerivedSansAndVolumes(
  kubeadm: KubeadmFields,
  topology: Topology,
): KubeadmFields | undefined {
  const index = indexTopology(topology);
  const sans = sansFromTopology({ index, site: buildSite(index) });
  // Computes the `extraVolumes` that the export writes even without imported kubeadm fields.
  const bare = { ...topology.cluster, kubeadm: undefined };
  const written: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
    Object.entries(controlPlanePrograms).map(([program, { part }]) => [
      part,
      extraVolumes(bare, program as keyof typeof controlPlanePrograms).map(comparisonKey),
    ]),
  );
  const { ClusterConfiguration: document = {}, ...others } = kubeadm;
  const parts = Object.entries(document).flatMap(([part, value]): [string, unknown][] => {
    if (!isRecord(value) || !Object.hasOwn(written, part)) return [[part, value]];
    const { certSANs, extraVolumes: volumes, ...rest } = value;
    const lists = {
      certSANs: arrayOrEmpty(certSANs).filter((name) => !sans.includes(String(name).toLowerCase())),
      extraVolumes: arrayOrEmpty(volumes).filter(
        (each) => !written[part]?.includes(comparisonKey(each)),
      ),
    };
    const tree = {
      ...rest,
      ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
    };
    return Object.keys(tree).length === 0 ? [] : [[part, tree]];
  });
  const left = {
    ...(parts.length === 0 ? {} : { ClusterConfiguration: Object.fromEntries(parts) }),
    ...others,
  };
  return Object.keys(left).length === 0 ? undefined : left;
}

function arrayOrEmpty(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** The entries of an object in a fixed order, for comparing. */
function comparisonKey(value: unknown): string {
  return JSON.stringify(isRecord(value) ? Object.entries(value).toSorted() : value);
}
