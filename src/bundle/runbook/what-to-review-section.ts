import { groupBy } from '../../design/model/utils/group-by.ts';
import { localizedTexts, message, verbatim } from '../../design/model/message.ts';
import { heading, listBlock, tableBlock, type BlockPart } from '../../report/blocks/block.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { keepSnapshotDays } from '../etcd/backup.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { installationSteps } from './runbook.ts';

const texts = localizedTexts({
  title: 'What to review',
  decisions:
    'These files hold the decisions. Other hosts with the same role have the same files, with their own values, such as name and address.',
  changes:
    'Each host’s `install.sh` lists the files, ports and services that change there. On masters and workers, `tools/packages.sh` also installs containerd and Kubernetes, and turns swap off. In the cluster, `tools/label-nodes.sh` sets the zone labels, and `tools/spread-dns.sh` changes where CoreDNS runs. `sh setup.sh --dry-run` prints the commands of a first installation.',
  replaces:
    'If containerd’s `config.toml` lacks a needed setting, `install.sh` replaces the file, keeps a copy and restarts containerd. Before a later run adds a master, it replaces the ConfigMap `kubeadm-config` with the design’s settings.',
  outage:
    'The rollback of the load balancers stops the API, and that of the pod network deletes each node’s CNI configs.',
  reviewOnce:
    'The logic is the same for every design, so review it once for each version of Quorate: `runner/`, and one copy of `install-functions.sh`.',
  destroyTitle: 'What can destroy data',
  plainRun:
    '`setup.sh` never changes a host with another cluster’s data. An ordinary run resets or removes a node only if that node was reinstalled or has failed to join, and only after you type “yes”.',
  options:
    'These options destroy data. Each first lists its effects, and asks for the cluster’s name.',
  option: 'Option of setup.sh',
  destroys: 'Destroys',
  reset:
    'The whole cluster: the etcd data, all pods, certificates and keys. Existing snapshots are kept.',
  others:
    'The daily backup deletes local snapshots after {days} days. A restore loses all writes since its snapshot, and `setup.sh` never starts one. The commands in `RUNBOOK.md` lack the guards of the script.',
});

const decisionFile =
  /^hosts\/.*(?:\/(?:haproxy\.cfg|(?:nginx|keepalived)\.conf|etcd\.env|(?:init|kube-vip|audit-policy)\.yaml)|\.nft)$/;

/** Tells a reviewer of a bundle with `setup.sh` which files to read, and when data is destroyed. */
export function whatToReviewSection(
  context: ExportContext,
  written: readonly BundleFile[],
): BlockPart {
  const byPathOnHost = groupBy(
    written.filter(({ path }) => decisionFile.test(path)),
    ({ path }) => path.replace(/^hosts\/[^/]+/, ''),
  );
  const rollbacks = installationSteps(context, written).flatMap(({ undoDestroys }, number) =>
    undoDestroys === undefined ? [] : [{ undoDestroys, option: inlineCode(`--undo ${number}`) }],
  );
  const rows = Array.from(
    groupBy(rollbacks, ({ undoDestroys }) => undoDestroys.en).values(),
    (alike) => [verbatim(alike.map(({ option }) => option)), alike[0].undoDestroys],
  );
  return [
    heading(2, texts.title),
    texts.decisions,
    listBlock(Array.from(byPathOnHost.values(), ([{ path }]) => inlineCode(path))),
    texts.changes,
    texts.replaces,
    texts.reviewOnce,
    heading(2, texts.destroyTitle),
    texts.plainRun,
    texts.options,
    tableBlock([texts.option, texts.destroys], [[inlineCode('--reset'), texts.reset], ...rows]),
    texts.outage,
    message(texts.others, { days: keepSnapshotDays }),
  ];
}
