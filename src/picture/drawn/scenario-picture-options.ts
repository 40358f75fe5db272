import type { PlayedScenario } from '../../verdict/analysis/scenario/scenario-report.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { ContentOptions } from './options.ts';
import { colouredFailureScene } from '../../verdict/statement/say-failure.ts';

/** Options that show a scenario in a picture. None if nothing has failed in it. */
export function scenarioPictureOptions(
  index: TopologyIndex,
  played: PlayedScenario | undefined,
): Pick<ContentOptions, 'failed' | 'cuts' | 'scene'> {
  if (played === undefined) return {};
  const { failed, cuts = [], partition = [] } = played.scenario;
  if (failed.length + cuts.length + partition.length === 0) return {};
  return { failed, cuts, scene: colouredFailureScene(index, played) };
}
