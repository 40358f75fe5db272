/**
 * The commands for a running cluster of k3s or RKE2, which READMEs and plans share. Sources:
 * k3s-io/docs, cli/token.md and cli/etcd-snapshot.md, and rancher/rke2-docs,
 * datastore/backup_restore.md.
 */
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { isRunningCluster } from '../../design/model/provenance/running-cluster.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { variableStep, type ReadmeStep } from '../documents/readme-step.ts';
import { makeSecretsFolder } from './distribution.ts';
import { rancherProgram, rancherTokens } from './rancher-commands.ts';
import { rancherFolder, rancherUnit, type RancherId, type RancherMode } from './rancher.ts';

const texts = localizedTexts({
  noTokens:
    'This design is marked as an existing cluster, so the commands never create tokens. If no server is left, restore `private/token` and `private/agent-token` from your backup. If the cluster is not installed yet, set `checks.running` to `false` in the design.',
  dataDir:
    'The imported configs set `data-dir`, but the design does not store its value. Fill in your data directory in each shell where you run the following commands. Servers that do not set `data-dir` use {usual}.',
});

export const dataDirVariable = 'data_dir';
const dataDirValue = `"\${${dataDirVariable}:?}"`;

const hasOwnDataDir = ({ checks }: Topology): boolean =>
  checks.changedKeys?.includes('data-dir') === true;

/** Asks for {@link dataDirVariable}, if the commands of this file need it. */
export function dataDirRequest(topology: Topology): Message | false {
  const usual = inlineCode(`/var/lib/rancher/${topology.cluster.installer}`);
  return hasOwnDataDir(topology) && message(texts.dataDir, { usual });
}

export function dataDirSteps(topology: Topology): ReadmeStep[] {
  const text = dataDirRequest(topology);
  return text ? [variableStep({ text }, dataDirVariable)] : [];
}

/**
 * Returns the commands that put the cluster's tokens into `private/`. They create tokens only if the
 * cluster does not count as running, and every server answers and has none.
 */
export function obtainRancherTokens(
  id: RancherId,
  topology: Topology,
  servers: readonly SiteHost[],
  onServer: (at: SiteHost, remote: string) => string,
): string[] {
  const ask = (at: SiteHost, name: string): string => {
    // Cuts off the CA's hash and the user, which a server would take for a part of the agent token.
    const print = (file: string): string => `[ ! -e ${file} ] || cut -d: -f4- ${file}`;
    return hasOwnDataDir(topology)
      ? `echo ${dataDirValue} | ${onServer(at, `read -r folder && { ${print(`"$folder"/server/${name}`)}; }`)}`
      : onServer(at, print(`/var/lib/rancher/${id}/server/${name}`));
  };
  const isRunning = isRunningCluster(topology);
  const failure = isRunning
    ? 'No server gave its tokens.'
    : 'No tokens were made. Check that every server answers, and that openssl is installed.';
  return [
    makeSecretsFolder,
    ...rancherTokens.server.map((name) => {
      const asked = servers.map((at) => ask(at, name));
      const sources = isRunning
        ? asked.join('; ')
        : [...asked, 'openssl rand -hex 32'].join(' && ');
      return `[ -s private/${name} ] || (umask 077; exec </dev/null; found=$(${sources}); printf '%s\\n' "$found" | grep -m 1 . >private/${name})`;
    }),
    `[ -s private/token ] && [ -s private/agent-token ] || { echo '${failure}'; false; }`,
  ];
}

/** What to do if {@link obtainRancherTokens} finds none for a running cluster. */
export const missingTokensAdvice = (topology: Topology): Message | false =>
  isRunningCluster(topology) && message(texts.noTokens);

/** The commands for one node. They hold no single quote, so that they can be sent with ssh. */
export function rancherUpkeep(id: RancherId, topology: Topology) {
  const [unit, program] = [rancherUnit(id, 'server'), rancherProgram(id)];
  const [folder, prefix] = [rancherFolder(id), id.toUpperCase()];
  const isMoved = hasOwnDataDir(topology);
  const data = `${isMoved ? dataDirValue : `/var/lib/rancher/${id}`}/server/db`;
  const flag = isMoved ? ` --data-dir ${dataDirValue}` : '';
  const copy = `${data}.old-$(date +%s)`;
  const reset = `${program} server${flag} --cluster-reset`;
  const editConfigs = (edit: string): string =>
    `find ${folder} -path "*/config.yaml*" -type f -exec sed -i "${edit}" {} +`;
  return {
    /** Each snapshot gets the time in its name, so none replaces another. */
    snapshot: `${program} etcd-snapshot save${flag}`,
    listSnapshots: `${program} etcd-snapshot list${flag}`,
    stop: `systemctl stop ${unit}`,
    copyData: `ls -d ${data}/etcd/member && cp -a ${data} ${copy}`,
    hideServer: editConfigs('s/^server:/#reset#server:/'),
    reset,
    // On a new host, a restore refuses to start with only `token-file`.
    restore: `${prefix}_TOKEN=$(cat ${folder}/token 2>/dev/null) ${reset} --cluster-reset-restore-path="\${snapshot:?}"`,
    start: `systemctl start ${unit} && ${editConfigs('s/^#reset#server:/server:/')}`,
    // Without its data and without `server`, a server would start a second cluster.
    hasJoinUrl: `grep -rqsE "^ *\\"?server\\"?:|--server|${prefix}_URL=" ${folder}/config.yaml ${folder}/config.yaml.d /etc/systemd/system/${unit}.service /etc/systemd/system/${unit}.service.env || { echo "No config of this host has the key server."; false; }`,
    rejoin: `ls -d ${data} && systemctl stop ${unit} && mv ${data} ${copy} && systemctl start ${unit}`,
    retire: (mode: RancherMode) =>
      `systemctl disable --now ${rancherUnit(id, mode)} && ${isMoved ? `${prefix}_DATA_DIR=${dataDirValue} ` : ''}${program}-killall.sh`,
  };
}
