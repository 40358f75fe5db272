import { withExtrasInDescription } from '../../../import/kept-notes.ts';
import { importParsedDiagram } from '../../../import/mermaid/mermaid-file.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import type { Imported, ChosenReading } from '../../store/imported.ts';
import { mayLeaveDesign } from '../../platform/storage/may-leave-design.ts';

const texts = localizedTexts({ step: 'Read {file} again' });

type Files = Pick<Imported, 'files' | 'candidates'>;

/**
 * The import result that is identical to the open design. Undefined if the design was edited since.
 */
export function uneditedImportResult({ document, session }: Workspace): ChosenReading | undefined {
  const { topology } = document.getState();
  return session.getState().imported?.readings.find((each) => each.topology === topology);
}

/**
 * Opens an imported design on the canvas, together with the import panel.
 *
 * @param again replaces the previous import of the files as one undo step. A design that was edited
 * since is never replaced.
 */
export function openImportResult(
  workspace: Workspace,
  { files, candidates }: Files,
  { chosen, corrections }: Pick<ChosenReading, 'chosen' | 'corrections'>,
  again: boolean,
): void {
  const { document, session, openDesign } = workspace;
  const { imported, language, set, requestView, leave } = session.getState();
  const original = candidates[chosen];
  if (original === undefined) return;
  const { drawing, line, title: file } = original;
  const candidate =
    drawing === undefined || corrections.size === 0
      ? original
      : { ...original, ...importParsedDiagram(drawing, line, [...corrections.values()]) };
  const { design } = candidate.result;
  if (design === undefined) return;
  const topology = withExtrasInDescription(design, language);
  const label = message(texts.step, { file });
  const replaces =
    again &&
    uneditedImportResult(workspace) !== undefined &&
    document.getState().dispatch({ type: 'restore-version', label, topology }).ok;
  if (replaces) requestView('fit');
  else if (mayLeaveDesign(document, session)) openDesign(topology);
  else return;
  leave('compare');
  const { designId, topology: opened } = document.getState();
  const earlier = replaces && imported?.candidates === candidates ? imported.readings : [];
  const readings = [
    ...earlier.filter((each) => each.topology !== opened),
    { chosen, corrections, candidate, topology: opened },
  ];
  set({ imported: { designId, files, candidates, readings }, panel: 'import' });
}
