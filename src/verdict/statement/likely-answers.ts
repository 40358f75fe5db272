import { missingLayer } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { isGoodAnswerLikely } from '../unknown/questions.ts';
import { unknownsThatMayHelp, withBestAnswers } from './dependence.ts';

/** Returns the unknown facts whose favourable answer is the likely one. */
export function likelyGoodFacts(index: TopologyIndex): readonly UnknownFact[] {
  return unknownsThatMayHelp(index).filter((fact) => isGoodAnswerLikely(index, fact));
}

/** The design with the likely answer to each unknown fact. It can have guessed hosts. */
export function withLikelyAnswers(index: TopologyIndex): TopologyIndex {
  return missingLayer(index) === undefined ? withBestAnswers(index, likelyGoodFacts(index)) : index;
}
