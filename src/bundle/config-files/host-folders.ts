import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { listBlock, type BlockPart } from '../../report/blocks/block.ts';
import { joinSentences, inlineCode } from '../../report/blocks/inline.ts';
import { firstStartFile, rancherFolder } from '../distribution-configs/rancher.ts';
import { etcdEnvPath } from '../etcd/etcd.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt, hostFilesByPath } from '../files.ts';
import { vrrpNamesWithPassword } from '../install-script/install.ts';
import { keepalivedConfPath } from '../load-balancer/keepalived.ts';
import { hostsWithFiles } from './copy-steps.ts';
import { externalMembersWithFiles } from './external-etcd-steps.ts';

const texts = localizedTexts({
  folders:
    'Each host has a directory under `hosts/` that mirrors its file system. For example, {source} becomes {path} on {host}.',
  final:
    'The files already contain the design’s names and addresses, so you do not need to edit them.',
  noSecret: 'They contain no secrets.',
  draft: 'The files are not ready to use until you enter the missing values and export again.',
  edited: '**The steps below modify these files on the hosts:**',
  password:
    'The VRRP password is added to {file} on {hosts}. Do not copy this file again, or the password will be lost.',
  learner:
    'The learner’s settings are added to {file} on {hosts}. Do not copy this file again, or those settings will be lost.',
  firstStart:
    '{file} on {hosts} is replaced for the first start. Do not copy this file again until the other servers have joined.',
});

/** Says how the folders of the hosts may be copied, and names each file that a step edits. */
export function describeHostFolders(
  context: ExportContext,
  written: readonly BundleFile[],
): BlockPart {
  const all = hostsWithFiles(context, written);
  const [first] = all;
  if (first === undefined) return false;
  const { installer } = context.index.topology.cluster;
  const describeEdit = (text: Localized, path: string, hosts: readonly SiteHost[]) =>
    hosts.length === 0
      ? []
      : [
          message(text, {
            file: inlineCode(path),
            hosts: hosts.map(({ name }) => inlineCode(name)),
          }),
        ];
  const edits = [
    ...describeEdit(
      texts.password,
      keepalivedConfPath,
      all.filter((at) => vrrpNamesWithPassword(context, hostFilesByPath(at, written)).length > 0),
    ),
    ...describeEdit(
      texts.learner,
      etcdEnvPath,
      externalMembersWithFiles(context, written).flatMap(({ at, learner }) => (learner ? at : [])),
    ),
    ...(installer === 'k3s' || installer === 'rke2'
      ? describeEdit(
          texts.firstStart,
          `${rancherFolder(installer)}/config.yaml`,
          all.filter(({ folder }) => fileAt(`${folder}/${firstStartFile}`, written)),
        )
      : []),
  ];
  const paths = [...hostFilesByPath(first, written).keys()].filter((each) =>
    each.startsWith('/etc/'),
  );
  const [example = '/etc'] = paths.toSorted();
  return [
    joinSentences(
      message(texts.folders, {
        source: inlineCode(first.folder + example),
        path: inlineCode(example),
        host: inlineCode(first.name),
      }),
      context.chosen.length > 0 ? texts.draft : texts.final,
      texts.noSecret,
    ),
    edits.length > 0 && [texts.edited, listBlock(edits)],
  ];
}
