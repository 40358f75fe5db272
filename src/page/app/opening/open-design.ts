import { hasContent } from '../../../design/model/has-content.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { DocumentStore } from '../../store/document-store.ts';
import type { SessionStore } from '../../store/session-store.ts';
import { mayLeaveDesign } from '../../platform/storage/may-leave-design.ts';

const opened: Localized = {
  en: 'To return to the previous design, click the design’s name at the top.',
};

/** Opens a topology as a new design. Stored designs do not change. */
export function openAsNew(
  document: DocumentStore,
  session: SessionStore,
  designId: string,
  topology: Topology,
): void {
  const hadWork = hasContent(document.getState().topology);
  showDesign(document, session, designId, topology);
  // An empty design shows the start page, which lists the previous one.
  if (hadWork && hasContent(topology)) {
    session.getState().notify('info', message(opened));
  }
}

/**
 * Opens a stored design with its own id and resets selection, simulation and other state of the
 * previous design.
 */
export function showDesign(
  document: DocumentStore,
  session: SessionStore,
  designId: string,
  topology: Topology,
): void {
  if (!mayLeaveDesign(document, session)) return;
  document.getState().open(designId, topology);
  const { select, set, requestView, panel } = session.getState();
  select([]);
  set({ dialog: null, renaming: null, cut: null, imported: null });
  if (panel === 'import') set({ panel: null });
  requestView('fit');
}
