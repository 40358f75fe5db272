import { useEffect } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import { planSiblingRenames } from '../../../design/commands/elements/rename-siblings.ts';
import { sameValue } from '../../../design/diff/same-value.ts';
import { nameOf } from '../../../design/graph/name-of.ts';
import { joinWithAnd } from '../../../design/model/wording/join-list.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { topologyIndex, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { useToasts } from '../../ui/toast.tsx';

const texts = localizedTexts({
  question: 'Also rename {before} to {names}?',
  rename: 'Rename {count} more',
});

/** Milliseconds without an edit before names are offered. The inspector renames on each key. */
const typingPause = 600;
const toastId = 'sibling names';

/**
 * After a host or location is renamed, a toast offers matching names for its siblings. While Hosts
 * is open, it stays through other edits, as long as it would still rename the same elements.
 */
export function SiblingNamesOffer(): null {
  const { document, session } = useWorkspace();
  const toasts = useToasts();
  const edit = useEdit();
  const { say } = useText();
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    /** The design before the rename, and the commands of the shown offer. */
    let offer: { readonly before: Topology; readonly commands?: readonly Command[] } | undefined;
    const currentIndex = () => topologyIndex(document.getState().topology);
    const isInHosts = (): boolean => session.getState().panel === 'hosts';
    const withdraw = (): void => {
      clearTimeout(timer);
      if (offer?.commands) toasts.dismiss(toastId);
      offer = undefined;
    };
    const show = (before: Topology): void => {
      const index = currentIndex();
      const commands = planSiblingRenames(before, index);
      offer = commands.length === 0 ? undefined : { before, commands };
      if (offer === undefined) return;
      const names = {
        before: listOrRange(commands.map(({ id }) => nameOf(index, id))),
        names: listOrRange(commands.map(({ name }) => name)),
      };
      const label = message(texts.rename, { count: commands.length });
      toasts.show({
        id: toastId,
        severity: 'info',
        title: say(message(texts.question, names)),
        action: {
          label: say(label),
          onSelect: () => void edit({ type: 'batch', label, commands }),
        },
        ...(isInHosts() && { duration: 0 }),
      });
    };
    const stops = [
      document.subscribe((now, was) => {
        if (now.topology === was.topology) return;
        if (offer !== undefined && now.isEdited && isInHosts()) {
          const commands = planSiblingRenames(offer.before, currentIndex());
          if (commands.length > 0 && sameValue(commands, offer.commands ?? commands)) return;
        }
        withdraw();
        const before = now.history.past.at(-1)?.topology;
        if (!now.isEdited || before === undefined) return;
        offer = { before };
        timer = setTimeout(show, typingPause, before);
      }),
      session.subscribe((now, was) => {
        if (was.panel === 'hosts' && now.panel !== 'hosts') withdraw();
      }),
    ];
    return () => {
      withdraw();
      for (const stop of stops) stop();
    };
  }, [document, session, toasts, edit, say]);
  return null;
}

function listOrRange(names: readonly string[]) {
  return names.length > 3 ? `${names[0]} … ${names.at(-1)}` : joinWithAnd(names);
}
