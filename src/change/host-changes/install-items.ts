import { markFile } from '../../bundle/install-script/host-mark.ts';
import { onHost, uploadToHost } from '../../bundle/shell/remote.ts';
import { stepCommands } from '../../bundle/shell/step.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { joinWithSpaces } from '../../report/blocks/inline.ts';
import type { NamedChange, PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { reversedEditLines } from './config-edit.ts';
import { askFirewallPeers, peerStatesFile } from './first-firewall.ts';
import { hostChangeOf } from './host-change.ts';
import { isNewBalancerProgram, type PlannedHostChange } from './part-change.ts';
import { balancerConfigPaths, isBalancerProgram } from './host-parts.ts';

const texts = localizedTexts({
  edit: 'If you wrote or extended the load balancer config on {host}, edit it yourself: add the lines marked `+`, and remove those marked `-`. Your sections may have different names. Give any new server the same options as the others, such as `check`. install.sh then validates the config and reloads the load balancer.',
  settings:
    'Save a copy of your config for the rollback. Keep the lines in the order shown. The lines to remove (marked `-`) may look different in your config, or may not be there.',
  defaultServer:
    'Put `default-server` above the `server` lines, because it applies only to the lines below it. If you already have a `default-server` line, replace its check options with the ones shown.',
  merge:
    'If you wrote or extended the {programs} config on {host}, install.sh does not replace it. Update it yourself to match the files in `{folder}`.',
  unmerge: 'If you edited the {programs} config on {host} in this step, revert your edit.',
});

/** Returns commands that upload a host's folder, and run its install.sh with `flag`. */
export function installScriptCall(
  at: SiteHost,
  folder: string,
  flag: `--${'check' | 'check-unused' | 'dry-run' | 'save-remarks' | 'edits' | 'undo-edits' | 'undo'}`,
): string[] {
  return [uploadToHost(at, `${folder}${at.folder}`), onHost(at, `./${at.name}/install.sh ${flag}`)];
}

export interface InstallItems {
  readonly changes: readonly NamedChange[];
  /** The items that precede any install.sh and any rollback, such as the operator's edits. */
  readonly edits: readonly PlanItem[];
  readonly undoEdits: readonly PlanItem[];
  readonly undo: readonly PlanItem[];
}

/**
 * Records that `hosts` get the files of `design`, which limits their install.sh to what changes.
 * If an earlier step has given a host these files, that step also rolls them back.
 */
export function planHostChanges(
  draft: PlanDraft,
  design: Topology,
  hosts: readonly SiteHost[],
  letsNodesJoin = false,
): InstallItems {
  const folder = draft.folderOf(design);
  const known = draft.filesOf(design).hosts;
  const { hostById } = draft.siteOf(design);
  const added = hosts
    .filter(({ host }) => !known.has(host.id))
    .map((at) => hostChangeOf(draft, design, hostById.get(at.host.id) ?? at, letsNodesJoin));
  for (const change of added) known.set(change.at.host.id, change);
  draft.installed.recordInstall(
    design,
    hosts.map(({ host }) => host.id),
  );
  return {
    changes: hosts.flatMap(({ host }) => known.get(host.id) ?? []).flatMap(namedChangesOf),
    edits: added.flatMap((change) => [
      // First, so that nobody is asked to edit the config of another cluster.
      ...(change.parts.some(isNewBalancerProgram)
        ? [stepCommands(...installScriptCall(change.at, folder, '--check-unused'))]
        : []),
      ...editTasks(change, folder, false),
      ...(change.parts.some(({ onlyWith }) => onlyWith === peerStatesFile(draft, design))
        ? askFirewallPeers(draft, design, change.at)
        : []),
    ]),
    undoEdits: added.flatMap((change) => editTasks(change, folder, true)),
    undo: added.map(({ at }) => stepCommands(...installScriptCall(at, folder, '--undo'))),
  };
}

export function namedChangesOf({ at, parts, isNewHost }: PlannedHostChange): NamedChange[] {
  return [
    ...parts.map(({ part, files, services, onlyWith }) => ({
      host: at.name,
      files,
      services: part === 'ports' ? ['firewalld', 'ufw'] : services,
      ...(onlyWith !== undefined && { isOptional: true }),
    })),
    ...(isNewHost ? [{ host: at.name, files: [markFile], services: [] }] : []),
  ];
}

/** One task for all configs of a host, because install.sh checks them together. */
function editTasks({ at, parts }: PlannedHostChange, folder: string, isUndo: boolean): PlanItem[] {
  const edits = parts.flatMap(({ part, byHand: edit }) =>
    edit && isBalancerProgram(part)
      ? { ...edit, part, lines: isUndo ? reversedEditLines(edit) : edit.lines }
      : [],
  );
  if (edits.length === 0) return [];
  const programs = edits.flatMap(({ part, lines }) => (lines.length === 0 ? part : []));
  const diff = edits.flatMap((edit) =>
    edit.lines.length === 0 ? [] : [`  # ${balancerConfigPaths[edit.part]}`, ...edit.lines],
  );
  const data = { host: at.name, programs, folder: `${folder}${at.folder}` };
  const text = joinWithSpaces(
    ...(programs.length === 0 ? [] : [message(isUndo ? texts.unmerge : texts.merge, data)]),
    ...(diff.length === 0 ? [] : [message(texts.edit, data)]),
    ...(edits.some((edit) => edit.lines.length > 0 && reversedEditLines(edit).length === 0)
      ? [message(texts.settings)]
      : []),
    ...(diff.some((line) => line.includes(' default-server '))
      ? [message(texts.defaultServer)]
      : []),
  );
  const { commands: isDone } = stepCommands(
    ...installScriptCall(at, folder, isUndo ? '--undo-edits' : '--edits'),
  );
  return [{ text, byHand: { isDone }, ...(diff.length > 0 && { diff }) }];
}
