import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Message } from '../../design/model/message.ts';
import { unlabelledLocations } from '../../design/site/location-labels.ts';

/** Says which zones and regions give their nodes no label, and where the user enters one. */
export function missingLabelNotes(index: TopologyIndex): Message[] {
  const names = unlabelledLocations(index).map(({ name }) => name);
  const text = {
    en: 'The design has no unique node label for {names}, so Kubernetes cannot spread pods by these locations. Enter a label for each under “Hosts”, or set its `nodeLabel`. If running nodes have a label already, enter that one.',
  };
  return names.length === 0 ? [] : [message(text, { names })];
}
