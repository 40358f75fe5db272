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
    'These files contain the design decisions. Other hosts with the same role get the same files, differing only in values such as name and address.',
  changes:
    'Each host’s `install.sh` lists the files, ports and services that it changes. On masters and workers, `tools/packages.sh` also installs containerd and Kubernetes, and turns swap off. In the cluster, `tools/label-nodes.sh` sets the zone labels, and `tools/spread-dns.sh` changes where CoreDNS runs. `sh setup.sh --dry-run` prints the commands for a fresh installation.',
  replaces:
    'If containerd’s `config.toml` is missing a required setting, `install.sh` backs up the file, replaces it and restarts containerd. When you later run `setup.sh` to add a master, it first replaces the `kubeadm-config` ConfigMap with the design’s settings.',
  outage:
    'Rolling back the load balancers takes the API down. Rolling back the pod network deletes each node’s CNI configs.',
  reviewOnce:
    'The script logic is the same for every design, so you only need to review it once per Quorate version. Read `runner/` and one copy of `install-functions.sh`.',
  destroyTitle: 'What can destroy data',
  plainRun:
    '`setup.sh` never changes a host that holds another cluster’s data. A normal run resets or removes a node only if that node was reinstalled or failed to join, and only after you type “yes”.',
  options:
    'These options destroy data. Each one first lists what it will do, and asks you to type the cluster’s name.',
  option: 'setup.sh option',
  destroys: 'Destroys',
  reset:
    'The whole cluster: the etcd data, all pods, certificates and keys. Existing snapshots are kept.',
  others:
    'The daily backup deletes local snapshots after {days} days. Restoring a snapshot loses all writes made since it was taken, but `setup.sh` never runs a restore. The commands in `RUNBOOK.md` do not have the script’s safety checks.',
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
