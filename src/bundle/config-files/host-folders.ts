import { localizedTexts, message, type Localized } from '../../design/model/message.ts';
import { secretsOfDesign } from '../../design/model/secrets/secrets.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { type BlockPart } from '../../report/blocks/block.ts';
import { inlineCode, joinWithSpaces } from '../../report/blocks/inline.ts';
import { firstStartFile, rancherFolder } from '../distribution-configs/rancher.ts';
import { etcdEnvPath } from '../etcd/etcd.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt, hostFilesByPath } from '../files.ts';
import { vrrpNamesWithPassword } from '../install-script/install.ts';
import { keepalivedConfPath } from '../load-balancer/keepalived.ts';
import { withoutPasswords } from '../topology-json.ts';
import { hostsWithFiles } from './copy-steps.ts';
import { externalMembersWithFiles } from './external-etcd-steps.ts';

const texts = localizedTexts({
  folders: '`hosts/NAME/etc/` is that host’s `/etc/`, and so on.',
  noSecret: 'They hold no secret.',
  hasSecret: 'The design seems to contain a secret, so do not pass these files on.',
  final: 'No step edits them.',
  edited: '**The following files are an exception, because a step edits them.**',
  password: '{file} on {hosts} gets the VRRP password. Do not copy this file again.',
  learner: '{file} on {hosts} gets the values of a learner. Do not copy this file again.',
  firstStart:
    '{file} on {hosts} is replaced for the first start. Do not copy this file again until the other servers have joined.',
});

/** Says how the folders of the hosts may be copied, and names each file that a step edits. */
export function describeHostFolders(
  context: ExportContext,
  written: readonly BundleFile[],
): BlockPart {
  const hasSecret = secretsOfDesign(withoutPasswords(context.source)).length > 0;
  const all = hostsWithFiles(context, written);
  if (all.length === 0) return hasSecret && texts.hasSecret;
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
  return joinWithSpaces(
    texts.folders,
    hasSecret ? texts.hasSecret : texts.noSecret,
    edits.length === 0 ? texts.final : texts.edited,
    ...edits,
  );
}
