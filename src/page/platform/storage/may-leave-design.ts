import { message, renderMessage, type Localized } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { hasUndoOrRedo, type DocumentStore } from '../../store/document-store.ts';
import type { SessionStore } from '../../store/session-store.ts';

const question: Localized = {
  en: 'Your latest edits could not be saved. To keep them, cancel and save the design to a file. Leave the design and lose them?',
};

/** The state that the user has given up, so that one action asks only once. */
let givenUp: Topology | undefined;

/** Asks before another design opens, if the last edits are neither in the browser nor in a file. */
export function mayLeaveDesign(document: DocumentStore, session: SessionStore): boolean {
  const { topology } = document.getState();
  const { saveState, inFile, language } = session.getState();
  if (saveState !== 'failed' || !hasUndoOrRedo(document.getState())) return true;
  if (topology === inFile || topology === givenUp) return true;
  // The browser's own dialog blocks, so the caller goes on or stops as a whole.
  if (confirm(renderMessage(message(question), language))) givenUp = topology;
  return topology === givenUp;
}
