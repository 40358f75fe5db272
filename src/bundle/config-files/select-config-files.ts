import type { BundleFile, ExportContext, Note } from '../exporter.ts';

const shared = [
  /^(?:topology\.json|network-team\.md|\.gitignore|docs\/(?:picture\.svg|cluster\.mmd))$/,
  /^(?:cloud|dns|pki|pod-network|tools\/(?:talos|k0s))\//,
  /^tools\/(?:label-nodes|spread-dns)\.sh$/,
];

const ofHost = /^\/(?:(?:etc|var)\/|[^/]+\.yaml$)/;
/** The README leaves firewall and backups to the reader, and calls kubeadm directly. */
const leftToReader = /\/nftables\.d\/|firewall\.service$|\/etcd-backup\.|\/kubeadm\/[^/]+\.sh$/;
const ofFirstMaster = /\/kubeadm\/(?:init\.yaml|encryption\.sh)$/;

function isConfigPath({ site }: ExportContext, path: string): boolean {
  const [, folder, onHost] = /^(hosts\/[^/]+)(\/.*)$/.exec(path) ?? [];
  if (onHost === undefined) return shared.some((pattern) => pattern.test(path));
  if (ofFirstMaster.test(onHost)) return folder === site.controlPlanes[0]?.folder;
  return ofHost.test(onHost) && !leftToReader.test(onHost);
}

/** Returns the files of the whole bundle that “Config files” has too. */
export function selectConfigFiles(
  context: ExportContext,
  files: readonly BundleFile[],
): BundleFile[] {
  return files.filter(({ path }) => isConfigPath(context, path));
}

/** Drops the notes on other files, and those on `install.sh`, for which the README has own steps. */
export function selectConfigNotes<Given extends Note>(
  context: ExportContext,
  notes: readonly Given[],
): Given[] {
  return notes.filter(
    ({ path, isOfInstaller }) =>
      (path === undefined || isConfigPath(context, path)) && isOfInstaller !== true,
  );
}
