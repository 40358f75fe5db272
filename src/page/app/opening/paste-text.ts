import { planPaste, type PastePlace } from '../../../design/commands/parts/plan-paste.ts';
import { mayListHosts, whyNoHostList } from '../../../design/lists/read-table.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { CopiedPart } from '../../../design/model/copied-part.ts';
import { hasKnownFormat } from '../../../import/open/read-any-file.ts';
import {
  looksLikeCopiedSelection,
  parseCopiedSelection,
} from '../../../design/persistence/part-text.ts';
import { planNamesPaste } from '../../features/hosts/plan-cell-paste.ts';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import { addAndSelectCopies } from '../actions/add-copies.ts';
import { openFiles, pastedFile } from './open-files.ts';

const texts = localizedTexts({
  empty: 'The clipboard has no text. Copy elements from a canvas first.',
  foreign:
    'The pasted text was not recognised. Paste canvas elements, a full design, a Mermaid diagram, a config file, or spreadsheet rows with a header.',
});

/** A kind of text that can be pasted on the canvas. The first match handles the text. */
interface PastedKind {
  readonly looksRight: (text: string) => boolean;
  readonly take: (workspace: Workspace, text: string) => void | Promise<void>;
}

const pastedKinds: readonly PastedKind[] = [
  { looksRight: looksLikeCopiedSelection, take: pasteCopiedElements },
  // Designs, diagrams and config files are handled like opened files.
  {
    looksRight: (text) => hasKnownFormat(text, pastedFile),
    // Copied text often lacks the final line break, which some programs require.
    take: (workspace, text) =>
      openFiles(workspace, [new File([text.endsWith('\n') ? text : `${text}\n`], pastedFile)]),
  },
  {
    looksRight: (text) => mayListHosts(text) && whyNoHostList(text) === undefined,
    take: pasteHostRows,
  },
];

/** Handles a text that was pasted on the canvas, or explains why it cannot. */
export async function pasteText(workspace: Workspace, text: string): Promise<void> {
  const { notify } = workspace.session.getState();
  if (text.trim() === '') {
    notify('warning', message(texts.empty));
    return;
  }
  const kind = pastedKinds.find(({ looksRight }) => looksRight(text));
  if (kind === undefined) notify('warning', whyNoHostList(text) ?? message(texts.foreign));
  else await kind.take(workspace, text);
}

function pasteHostRows({ document, session }: Workspace, text: string): void {
  const { topology, dispatch } = document.getState();
  const { set } = session.getState();
  const names = planNamesPaste(topologyIndex(topology), text);
  if (names?.is === 'edit' && dispatch(names.command).ok)
    set({ panel: 'hosts', inspecting: false });
  else set({ dialog: { id: 'paste-rows', text, ...(names?.is === 'list' && names) } });
}

async function pasteCopiedElements(workspace: Workspace, text: string): Promise<void> {
  const { document, session } = workspace;
  const { notify, pointer } = session.getState();
  const reading = parseCopiedSelection(text, pastedFile);
  if (!reading.ok) {
    notify('error', reading.message);
    return;
  }
  const index = topologyIndex(document.getState().topology);
  const at: PastePlace = pointer?.() ?? {};
  const host = hasRoomOnHost(index, reading.part, at.host) ? at.host : undefined;
  const { cut, set } = session.getState();
  const comesBack = cut?.text.trim() === text.trim() && isAbsentFromDesign(index, reading.part);
  const from = comesBack ? cut?.from : undefined;
  const place = { ...at, host };
  const command = planPaste(index, reading.part, place, from);
  await addAndSelectCopies(workspace, command, () => set({ cut: null }));
}

/** Whether no element of a part is in the design: it was cut, and the cut was not undone. */
function isAbsentFromDesign({ elements }: TopologyIndex, { topology }: CopiedPart): boolean {
  return [...topology.components, ...topology.endpoints].every(({ id }) => !elements.has(id));
}

/** Whether a host has room for the pasted components, which means none of the same kind yet. */
function hasRoomOnHost(index: TopologyIndex, part: CopiedPart, host: string | undefined): boolean {
  const there = new Set(index.componentsOnHost.get(host ?? '')?.map(({ kind }) => kind));
  return part.topology.components
    .filter((component) => part.carriers.includes(component.host))
    .every(({ kind }) => !there.has(kind));
}
