import type { Command } from '../../../design/commands/command.ts';
import { tryPlan } from '../../../design/commands/definition.ts';
import { planServiceRename } from '../../../design/commands/moving/place-service.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Message } from '../../../design/model/message.ts';
import { serviceIdOf, serviceWithId } from '../../../design/services/services.ts';
import { topologyIndex, type Workspace } from './workspace.tsx';

type Stores = Pick<Workspace, 'document' | 'session'>;

/** Plans an edit on the newest design and makes it. Returns the reason if either step refuses. */
export function dispatchPlan(
  { document }: Stores,
  plan: (index: TopologyIndex) => Command,
): Message | undefined {
  const { topology, dispatch } = document.getState();
  const planned = tryPlan(() => plan(topologyIndex(topology)));
  if (planned.plan === undefined) return planned.refusal;
  const result = dispatch(planned.plan);
  return result.ok ? undefined : result.reason;
}

/** Renames a service. Its id follows its name, so the selection has to follow too. */
export function renameService(stores: Stores, id: string, name: string): Message | undefined {
  const { selection, inspecting, select } = stores.session.getState();
  const service = serviceWithId(topologyIndex(stores.document.getState().topology), id);
  if (service === undefined) return undefined;
  const refusal = dispatchPlan(stores, (index) => planServiceRename(index, service, name));
  if (refusal === undefined && selection.has(id)) {
    const renamed = Array.from(selection, (each) => (each === id ? serviceIdOf(name) : each));
    select(renamed, { inspect: inspecting });
  }
  return refusal;
}
