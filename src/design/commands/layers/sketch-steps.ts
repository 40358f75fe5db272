import { missingLayer } from '../../graph/sketch.ts';
import type { TopologyIndex } from '../../graph/topology-index.ts';
import { localizedTexts, message, type Message, type Localized } from '../../model/message.ts';
import type { EtcdCluster } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { DesignDraft } from '../draft.ts';
import { growMastersTo, growLayer } from './grow.ts';
import { giveMastersEtcd } from './missing-parts.ts';

const texts = localizedTexts({
  masters: 'Next: masters',
  threeMasters: 'Add three masters',
  etcd: 'Next: where does etcd run?',
  stacked: 'On the masters',
  stackedStep: 'Add etcd on the masters',
  external: 'On its own hosts',
  externalStep: 'Add three etcd hosts',
});

/** What a sketch needs next. The first choice is the usual one. */
export interface SketchStep {
  readonly sentence: Message;
  readonly choices: readonly { readonly label: Message; readonly command: Command }[];
}

/** Undefined for a design that has a verdict. */
export function nextSketchStep(index: TopologyIndex): SketchStep | undefined {
  const choice = (label: Localized, step: Localized, build: (draft: DesignDraft) => void) => {
    const draft = new DesignDraft(index);
    build(draft);
    const command = draft.batch(message(step));
    return command === undefined ? [] : [{ label: message(label), command }];
  };
  switch (missingLayer(index)) {
    case undefined:
      return undefined;
    case 'masters':
      return {
        sentence: message(texts.masters),
        choices: choice(texts.threeMasters, texts.threeMasters, (draft) => growMastersTo(draft, 3)),
      };
    case 'etcd':
      return {
        sentence: message(texts.etcd),
        choices: [
          ...choice(texts.stacked, texts.stackedStep, (draft) => {
            setPlacement(draft, 'stacked');
            giveMastersEtcd(draft);
          }),
          ...choice(texts.external, texts.externalStep, (draft) => {
            setPlacement(draft, 'external');
            for (let left = 3; left > 0; left -= 1) growLayer(draft, 'etcd');
            giveMastersEtcd(draft);
          }),
        ],
      };
  }
}

/** A cluster whose members were deleted takes the new ones, with its settings. */
function setPlacement(draft: DesignDraft, placement: EtcdCluster['placement']): void {
  for (const { id } of draft.index.topology.etcdClusters)
    draft.patch('etcdClusters', id, { placement });
}
