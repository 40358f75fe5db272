import { missingLayer, nonEtcdDatastoreMessage } from '../../../design/graph/sketch.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Simulation } from '../../store/simulation.ts';
import { topologyIndex, type Workspace } from './workspace.tsx';

const texts = localizedTexts({
  masters:
    'To simulate a failure, the design needs masters and etcd. Add them from the “Next” bar above the canvas.',
  etcd: 'To simulate a failure, the design needs etcd. Add it from the “Next” bar above the canvas.',
  readOnly:
    'To simulate a failure, the design needs masters and etcd. Edit a copy to complete the design.',
});

/**
 * Starts `simulation`, and returns whether it did. For a sketch it says what is missing instead,
 * because the API of half a cluster would stop in every simulation.
 */
export function startSimulation({ document, session }: Workspace, simulation: Simulation): boolean {
  const { topology, readOnly } = document.getState();
  const { enter, notify } = session.getState();
  const index = topologyIndex(topology);
  const missing = missingLayer(index);
  if (missing === undefined) enter({ kind: 'simulate', simulation });
  else
    notify(
      'info',
      nonEtcdDatastoreMessage(index) ?? message(texts[readOnly ? 'readOnly' : missing]),
    );
  return missing === undefined;
}
