import { planByLinks, planTidy, scopesOf, type TidyScope } from '../../design/commands/tidy.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { layoutTopology, type Layout } from '../../design/layout/layout-topology.ts';
import { linkGraph, type LinkGraphNode } from '../../design/layout/link-graph.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { layOutByLinks } from '../platform/link-layouter.ts';
import { topologyIndex, type Workspace } from '../platform/react/workspace.tsx';
import { existingIds } from '../store/membership.ts';

const texts = localizedTexts({
  best: 'No arrangement with fewer crossing links was found.',
  changed: 'The design changed in the meantime, so nothing was arranged. Try again.',
});

interface Drawn {
  readonly index: TopologyIndex;
  readonly layout: Layout;
  readonly scopes: readonly TidyScope[];
}

function drawn({ document, session }: Workspace): Drawn {
  const { topology } = document.getState();
  const index = topologyIndex(topology);
  const layout = layoutTopology(index);
  const selection = existingIds(topology, session.getState().selection);
  return { index, layout, scopes: scopesOf(index, layout, selection) };
}

/** Arranges the selection or the whole design in rows. */
export function tidyDesign(workspace: Workspace): void {
  const { index, layout, scopes } = drawn(workspace);
  workspace.session.getState().set({ isLayoutAnimated: true });
  workspace.document.getState().dispatch(planTidy(index, layout, scopes));
  if (scopes.some(({ whole }) => whole)) workspace.session.getState().requestView('fit');
}

/**
 * Arranges the selection or the whole design so that fewer links cross. Changes nothing if
 * cancelled.
 */
export async function arrangeByFoundLinks(
  workspace: Workspace,
  signal: AbortSignal,
): Promise<void> {
  const { document, session } = workspace;
  const { topology, dispatch } = document.getState();
  const { notify, requestView, set } = session.getState();
  const { index, layout, scopes } = drawn(workspace);
  const found: (readonly LinkGraphNode[])[] = [];
  for (const { ids } of scopes) {
    const nodes = await layOutByLinks(linkGraph(index, layout, ids), signal);
    if (nodes === undefined || signal.aborted) return;
    found.push(nodes);
  }
  if (document.getState().topology !== topology) {
    notify('info', message(texts.changed));
    return;
  }
  set({ isLayoutAnimated: true });
  const result = dispatch(planByLinks(index, layout, scopes, found));
  if (!result.ok) notify('warning', result.reason);
  else if (document.getState().topology === topology) notify('info', message(texts.best));
  else if (scopes.some(({ whole }) => whole)) requestView('fit');
}
