import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { diagnosticTextsOf } from '../../verdict/diagnostics/render.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';

/** The messages of all problems of a design, in English. */
export function problemTexts(design: Topology): string[] {
  return runDiagnostics(indexTopology(design)).map((each) =>
    renderMessage(diagnosticTextsOf(each).message, 'en'),
  );
}
